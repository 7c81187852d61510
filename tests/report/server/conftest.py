import pytest
from served_report import Server


@pytest.fixture(scope="module")
def server():
    with Server() as started:
        yield started
