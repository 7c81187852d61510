name: Slow checks

on:
  schedule:
    - cron: "17 2 * * 0"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  check:
    name: ${{ matrix.part }}
    runs-on: ubuntu-latest
    container:
      image: debian:12
      # strace and the leak check trace processes, and ThreadSanitizer turns off address randomization.
      options: --cap-add SYS_PTRACE --security-opt seccomp=unconfined
    timeout-minutes: 330
    strategy:
      fail-fast: false
      matrix:
        part: [address, threads, long, chaos, determinism, fuzz, tidy]
    steps:
      - name: Install git
        run: |
          apt-get update -q
          apt-get install -y -q --no-install-recommends git ca-certificates
          git config --system --add safe.directory '*'
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - run: tests/full ${{ matrix.part }}
      - if: failure() && matrix.part == 'fuzz'
        uses: actions/upload-artifact@v4
        with:
          name: failing-inputs
          path: |
            build/fuzz/found/
            build/fuzz/*.log
