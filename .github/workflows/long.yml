# Runs the parts of the long check side by side: each night, on request, and for a release.
name: long

on:
  schedule:
    # Not on the hour, when GitHub delays or drops scheduled runs.
    - cron: '23 2 * * *'
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  plan:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      parts: ${{ steps.plan.outputs.parts }}
      first-seed: ${{ steps.plan.outputs.first-seed }}
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      # A run uses up to 100,000 seeds, so each second has its own. "Re-run failed jobs" keeps them.
      - id: plan
        shell: bash
        run: |
          parts=$(./check long --list | jq --raw-input --null-input --compact-output '[inputs]')
          seed=$(($(date +%s) * 100000))
          printf '%s\n' "parts=$parts" "first-seed=$seed" >>"$GITHUB_OUTPUT"
          echo "To repeat a part: CHECK_FIRST_SEED=$seed ./check long PART" | tee -a "$GITHUB_STEP_SUMMARY"

  part:
    needs: plan
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.plan.outputs.parts) }}
    uses: ./.github/workflows/debian.yml
    with:
      part: ${{ matrix.part }}
      first-seed: ${{ needs.plan.outputs.first-seed }}
