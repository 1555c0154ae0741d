# shellcheck shell=bash
# The areas that a release needs, and the record of their results.

# One line for the start of each attempt and one for its end: area, inputs, result, commit, seconds, totals.
record=.ci/release-record.tsv

# The release workflow starts one job for each of these.
list_release_areas() {
  echo short
  list_areas
  echo releases
}

# The pages of the manual that an area reads. test/labs/ci/release.test.ts compares them with the code of its tests.
pages_read_by() {
  case $1 in
    short | node | packaging | releases) git ls-files '*.md' ;;
    alerts) echo alerts/README.md ;;
    e2e) echo docs/rolling-reboot.md ;;
    incus | lxd) echo docs/incusos.md ;;
  esac
}

# A hash of the files that can change the result of an area. Runbooks count, because rackwatch serves them.
inputs_of() {
  local pages
  mapfile -t pages < <(pages_read_by "$1")
  { git ls-files --stage ':!*.md'; git ls-files --stage alerts/runbooks "${pages[@]}"; } | git hash-object --stdin
}

# Prints `passed …`, `failed …`, `interrupted …` or `not run` for the current inputs of an area.
result_of() {
  [ -e "$record" ] || { echo 'not run'; return; }
  awk -F '\t' -v area="$1" -v inputs="$(inputs_of "$1")" '
    { sub(/\r$/, "") }
    $1 != area || $2 != inputs { next }
    $3 == "started" {
      if (attempts++) earlier = earlier (earlier ? ", " : "") result
      result = "interrupted"; details = ""
      next
    }
    $6 ~ / failed$/ { result = $3; details = sprintf(" at %s in %.1f min: %s", $4, $5 / 60, $6) }
    END {
      if (attempts > 1) result = result (result == "passed" ? " ONLY" : "") " on attempt " attempts " (earlier: " earlier ")"
      print attempts ? result details : "not run"
    }' "$record"
}

# list_left AREA…: the areas that have not passed.
list_left() {
  local area
  for area; do [[ $(result_of "$area") == passed* ]] || echo "$area"; done
}

# Fails if any area is left.
print_release_status() {
  local area all left result repeated=()
  mapfile -t all < <(list_release_areas)
  for area in "${all[@]}"; do
    result=$(result_of "$area")
    printf '%-12s %s\n' "$area" "$result"
    [[ $result != 'passed ONLY'* ]] || repeated+=("$area")
  done
  [ "${#repeated[@]}" -eq 0 ] || echo "Needed more than one attempt: ${repeated[*]}"
  mapfile -t left < <(list_left "${all[@]}")
  [ "${#left[@]}" -eq 0 ] || { echo "Left for a release: ${left[*]}"; return 1; }
  echo 'All areas have passed on this tree.'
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
  local area=$1 inputs commit began=$SECONDS passed_before=$passed failed_before=$failed result=passed
  require_clean_tree
  inputs=$(inputs_of "$area") commit=$(git rev-parse --short HEAD)
  append_record "$area" "$inputs" started "$commit"
  case $area in
    short) test_short_tier ;;
    node) test_on_image_node ;;
    releases) step 'sid and experimental' npm run test:explore ;;
    *) step "test/system/$area" env RACKWATCH_READS=all npm run test:system -- "test/system/$area/" ;;
  esac
  if [ "$failed" -gt "$failed_before" ]; then
    result=failed
  else
    require_clean_tree
    [ "$inputs" = "$(inputs_of "$area")" ] || refuse "The tree changed while $area was running, so its result doesn't count."
  fi
  append_record "$area" "$inputs" "$result" "$commit" $((SECONDS - began)) \
    "$((passed - passed_before)) passed, $((failed - failed_before)) failed"
}

append_record() {
  local IFS=$'\t'
  # A full disk or an editor can leave the last line without its end.
  [ -z "$(tail -c 1 "$record" 2>/dev/null)" ] || echo >>"$record"
  echo "$*" >>"$record" || refuse "cannot write $record"
}

# run_release AREA…: runs the areas that are left, in this order.
run_release() {
  local area left
  exec 8<.ci
  flock --nonblock 8 || refuse 'Another .ci/run release is using this checkout.'
  require_clean_tree
  [ "$(git rev-parse --is-shallow-repository)" = false ] || refuse 'The upgrade tests need the git history. Run: git fetch --unshallow'
  mapfile -t left < <(list_left "$@" | awk '!seen[$0]++')
  if [ "${#left[@]}" -gt 0 ]; then
    echo "=== areas to run: ${left[*]}"
    install_for "${left[@]}" && for area in "${left[@]}"; do attempt "$area"; done
  fi
  print_release_status
}
