on: pull_request
jobs:
  races:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
      - run: pip install -r requirements.txt
      - uses: ./packaging/action
        with:
          package: packaging/locklab-0.2.0-py3-none-manylinux_2_34_x86_64.whl
