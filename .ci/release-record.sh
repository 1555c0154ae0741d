# shellcheck shell=bash
# The results of `.ci/run release`. The record has the same Markdown rows as the printed table, so a copy of that table
# can be imported on another machine. An attempt is recorded as interrupted when it starts, and again when it ends.
record=.ci/release-record.txt

# format_row AREA RESULT TESTS MINUTES STARTED COMMIT INPUTS
format_row() { printf '| %-9s | %-11s | %-22s | %7s | %-24s | %-8s | %-12s |\n' "$@"; }

# Removes what notes and mails add to a table: quoting, emphasis, line breaks, non-breaking spaces and the zeros of UTF-16.
strip_layout() { LC_ALL=C tr -d '\0 \t\r\n>*`\302\240'; }

# A row after strip_layout. Its last bar is left out, so that a truncated row cannot take the first bar of the next.
outcome_pattern='(passed\|[0-9]+passed,0failed\|[0-9.]+|failed\|[0-9]+passed,[0-9]+failed\|[0-9.]+|interrupted\|\|)'
row_pattern="\|[a-z0-9]+\|$outcome_pattern\|[0-9T:.-]{23}Z\|[0-9a-f]+\|[0-9a-f]{12}"

# Prints the complete rows in the text on standard input, formatted again.
extract_rows() {
  local area result tests minutes started commit inputs
  strip_layout | LC_ALL=C grep -aoE "$row_pattern" |
    sed -E 's/([0-9]+)passed,([0-9]+)failed/\1 passed, \2 failed/' |
    while IFS='|' read -r _ area result tests minutes started commit inputs; do
      format_row "$area" "$result" "$tests" "$minutes" "$started" "$commit" "$inputs"
    done
}

# select_attempts AREA: of the rows on standard input, one for each attempt with the current inputs, oldest first.
select_attempts() {
  awk -F ' *[|] *' -v area="$1" -v inputs="$(inputs_of "$1")" '
    $2 == area && $8 == inputs "" && !($6 in rows && $3 == "interrupted") { rows[$6] = $0 }
    END { for (started in rows) print rows[started] }' | LC_ALL=C sort -t '|' -k 6,6
}

list_attempts() { [ ! -e "$record" ] || extract_rows <"$record" | select_attempts "$1"; }

# Appends the rows on standard input.
append_record() { cat >>"$record" || refuse "cannot write $record"; }

# list_left AREA…: the areas whose last attempt has not passed.
list_left() {
  local area
  for area; do list_attempts "$area" | tail -n 1 | grep -q '| passed ' || echo "$area"; done
}

# import_results FILE FOLDER: records the attempts on this tree that a text lists. FILE is `-` or relative to FOLDER.
import_results() {
  local area text rows current
  text=$(set -o pipefail; env -C "$2" cat -- "$1" | strip_layout) || refuse "cannot read $1"
  rows=$(extract_rows <<<"$text")
  LC_ALL=C sed -E "s/$row_pattern//g" <<<"$text" | LC_ALL=C grep -aoE '\|[a-z0-9]+\|(passed|failed|interrupted)' |
    sed -E 's/\|(.*)\|(.*)/Ignored a row that is incomplete or was edited: \1, \2/' >&2
  [ -n "$rows" ] || refuse "$1 has no row of the table that .ci/run release prints."
  current=$(for area in $(list_release_areas); do select_attempts "$area" <<<"$rows"; done)
  [ -n "$current" ] || refuse "The results in $1 are from another tree, so none of them count."
  append_record <<<"$current"
  printf 'Attempts on this tree that were imported: %d\n\n' "$(wc -l <<<"$current")"
}

# Fails if any area is left.
print_release_status() {
  local area all left attempts repeated=()
  mapfile -t all < <(list_release_areas)
  format_row area result tests minutes started commit inputs
  format_row '' '' '' '' '' '' '' | tr ' ' -
  for area in "${all[@]}"; do
    attempts=$(list_attempts "$area")
    if [ -n "$attempts" ]; then echo "$attempts"; else format_row "$area" 'not run' '' '' '' '' ''; fi
    [[ $attempts != *$'\n'* ]] || repeated+=("$area")
  done
  echo
  [ "${#repeated[@]}" -eq 0 ] || echo "Needed more than one attempt: ${repeated[*]}"
  mapfile -t left < <(list_left "${all[@]}")
  [ "${#left[@]}" -eq 0 ] || { echo "Left for a release: ${left[*]}"; return 1; }
  echo 'All areas have passed on this tree.'
}
