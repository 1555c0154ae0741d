# shellcheck shell=bash
# The areas that a release needs, and how they run.
. .ci/release-record.sh || exit 2

# The folders of test/system that are an area of their own. `others` has the quick ones, and any new folder.
large_folders=(incus lxd ceph ovn frr alerts packaging e2e reboot probes)
# Too slow for each release. The weekly workflow runs them.
weekly_folders=(guest vm reads)

# The release workflow starts one job for each of these.
list_release_areas() { printf '%s\n' short "${large_folders[@]}" others; }

# folders_of AREA: its folders in test/system.
folders_of() {
  case $1 in
    short) ;;
    others) basename -a test/system/*/ | grep -vxFf <(printf '%s\n' "${large_folders[@]}" "${weekly_folders[@]}") ;;
    *) echo "$1" ;;
  esac
}

# The pages of the manual that an area reads. test/labs/ci/release.test.ts compares them with the code of its tests.
pages_read_by() {
  case $1 in
    short | packaging) git ls-files '*.md' ;;
    alerts) echo alerts/README.md ;;
    e2e) echo docs/guides/rolling-reboot.md ;;
    incus | lxd) echo docs/guides/permissions.md ;;
  esac
}

# A hash of the files that can change the result of an area. Runbooks count, because rackwatch serves them.
inputs_of() {
  local pages
  mapfile -t pages < <(pages_read_by "$1")
  { git ls-files --stage ':!*.md'; git ls-files --stage alerts/runbooks "${pages[@]}"; } | git hash-object --stdin | cut -c 1-12
}

# Some labs test the last commit and others the working tree, so the two must be the same.
require_clean_tree() {
  local changes
  changes=$(git status --porcelain --untracked-files=normal) || refuse '.ci/run release needs a git checkout'
  [ -z "$changes" ] || refuse 'Results are only recorded for a committed tree. Commit or stash these changes:' "$changes"
}

# attempt AREA: runs an area once, and records its result.
# shellcheck disable=SC2154 # steps.sh counts the tests
attempt() {
  local area=$1 inputs commit started folders began=$SECONDS passed_before=$passed failed_before=$failed result=passed
  require_clean_tree
  inputs=$(inputs_of "$area") commit=$(git rev-parse --short HEAD) started=$(date -u +%FT%T.%3NZ)
  format_row "$area" interrupted '' '' "$started" "$commit" "$inputs" | append_record || exit
  if [ "$area" = short ]; then
    test_short_tier
  else
    mapfile -t folders < <(folders_of "$area" | sed 's|.*|test/system/&/|')
    step "test/system: $area" npm run test:system -- "${folders[@]}"
  fi
  if [ "$failed" -gt "$failed_before" ]; then
    result=failed
  else
    require_clean_tree
    [ "$inputs" = "$(inputs_of "$area")" ] || refuse "The tree changed while $area was running, so its result doesn't count."
  fi
  local totals="$((passed - passed_before)) passed, $((failed - failed_before)) failed" tenths=$(((SECONDS - began + 3) / 6))
  format_row "$area" "$result" "$totals" "$((tenths / 10)).$((tenths % 10))" "$started" "$commit" "$inputs" | append_record || exit
}

# run_release AREA…: runs the areas that are left, in this order.
run_release() {
  local area left folders
  exec 8<.ci
  flock --nonblock 8 || refuse 'Another .ci/run release is using this checkout.'
  require_clean_tree
  [ "$(git rev-parse --is-shallow-repository)" = false ] || refuse 'The upgrade tests need the git history. Run: git fetch --unshallow'
  mapfile -t left < <(list_left "$@" | awk '!seen[$0]++')
  for area; do [[ " ${left[*]} " == *" $area "* ]] || echo "=== $area has already passed on this tree"; done
  if [ "${#left[@]}" -gt 0 ]; then
    echo "=== areas to run: ${left[*]}"
    mapfile -t folders < <(for area in "${left[@]}"; do folders_of "$area"; done)
    install_for "${folders[@]}" && for area in "${left[@]}"; do attempt "$area"; done
  fi
  print_release_status
}
