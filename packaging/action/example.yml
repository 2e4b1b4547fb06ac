on: pull_request
jobs:
  races:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
      - run: pip install -r requirements.txt
      - uses: ./packaging/action # OWNER/locklab/packaging/action@v0.2.0
        with:
          arguments: --time 5m --junit races.xml
