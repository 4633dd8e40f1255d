# Copy to .github/workflows/ in a fork of crosscore. docs/guide/ci.md explains it.
name: Benchmark

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  gate:
    if: github.event_name == 'pull_request'
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v6
        with:
          ref: ${{ github.event.pull_request.base.sha }}
          path: before
      - uses: actions/checkout@v6
        with:
          path: after
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: npm ci --prefix before && npm ci --prefix after
      - name: Measure both versions in alternation
        run: |
          for _ in 1 2 3 4 5 6; do
            for side in before after; do
              npm run --prefix "$side" lab:ringbuf -- --quick --out "results/$side"
            done
          done
      - name: Compare
        run: |
          code=0
          npm run --silent --prefix after compare -- results/before results/after \
            --fail-on regression --strict --threshold 15 --markdown --out results >> "$GITHUB_STEP_SUMMARY" || code=$?
          if [ "$code" = 5 ]; then echo '::warning::The benchmark is inconclusive.'; else exit "$code"; fi
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: results
          path: results

  history:
    if: github.event_name == 'push'
    permissions:
      contents: write # to comment on the commit
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: npm ci
      - run: npm run lab:ringbuf -- --quick --runs 6 --out results
      - run: npm run --silent export -- results --format github-action-benchmark > benchmark.json
      # Runners differ in their CPU, and times are only comparable on one type of machine.
      - name: Identify the type of machine
        id: machine
        run: echo "type=$({ lscpu | grep -E '^(Model name|CPU family|Model):'; nproc; } | sha256sum | cut -c1-12)" >> "$GITHUB_OUTPUT"
      - uses: actions/cache/restore@v6
        id: history
        with:
          path: history
          key: benchmark-${{ steps.machine.outputs.type }}-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: benchmark-${{ steps.machine.outputs.type }}-
      - uses: benchmark-action/github-action-benchmark@v1
        with:
          tool: customSmallerIsBetter
          output-file-path: benchmark.json
          external-data-json-path: history/data.json
          # The same code can exceed the alert's threshold if the host moves the CPUs, so only the gate fails a build.
          comment-on-alert: true
          github-token: ${{ secrets.GITHUB_TOKEN }}
      - uses: actions/cache/save@v6
        with:
          path: history
          key: ${{ steps.history.outputs.cache-primary-key }}
