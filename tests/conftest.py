"""Selects the Python tests of tests/run, for which CTest sets KAFKASIM_QUICK. pytest.ini describes the markers."""

import collections
import os
import zlib


def pytest_collection_modifyitems(items):
    if not os.environ.get("KAFKASIM_QUICK"):
        return
    rows = collections.Counter()

    def is_quick(item):
        if item.get_closest_marker("soak"):
            return False
        marker = item.get_closest_marker("sampled")
        rows[item.function] += 1
        # The name decides the first row, so that the tests of one table take different rows.
        return not marker or (rows[item.function] + zlib.crc32(item.originalname.encode())) % marker.args[0] == 0

    items[:] = filter(is_quick, items)
