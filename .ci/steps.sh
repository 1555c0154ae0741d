# shellcheck shell=bash
# Runs the steps of .ci/run, and counts their results.
work=$(mktemp -d)
running=
passed=0 failed=0
: >"$work/failures" # failed steps, and failed tests with the start of their message

# Stops the current step with its child processes. The daemons of its labs end with it.
clean_up() {
  trap - EXIT
  if [ -n "$running" ]; then
    kill -TERM -- "-$running" 2>/dev/null && timeout 5 tail -s 0.2 -f --pid="$running" /dev/null
    kill -KILL -- "-$running" 2>/dev/null
  fi
  rm -rf "$work"
}
trap clean_up EXIT
trap 'exit 130' INT
trap 'exit 143' TERM HUP

# Whether a command only passes if it reports at least one passed test.
needs_tests() { [[ $* =~ npm\ (run\ )?test && $* != *--passWithNoTests* ]]; }

# step NAME COMMAND…: runs a command in a separate process group, and returns its status. If it prints
# `N passed, N failed[, N skipped]`, adds these numbers, and skipped tests count as failures. Otherwise it is one test.
step() {
  local name=$1 began=$SECONDS status line ok=0 bad=0
  shift
  echo "=== $name"
  : >"$work/output"
  setsid setpriv --pdeathsig KILL "$@" >>"$work/output" 2>&1 &
  running=$!
  # Uses a file, because a pipe would stay open as long as any daemon has it.
  tail -n +1 -s 0.2 -f --pid="$running" "$work/output" &
  wait "$running"
  status=$?
  wait $!
  running=
  line=$(grep -aE '^[0-9]+ passed, [0-9]+ failed' "$work/output" | tail -n 1)
  if [[ $line =~ ^([0-9]+)\ passed,\ ([0-9]+)\ failed(,\ ([0-9]+)\ skipped)?$ ]]; then
    ok=${BASH_REMATCH[1]} bad=$((BASH_REMATCH[2] + ${BASH_REMATCH[4]:-0}))
  elif [ "$status" -eq 0 ] && ! needs_tests "$@"; then
    ok=1
  fi
  if [ "$ok" -eq 0 ] && needs_tests "$@"; then status=1; fi
  [ "$status" -eq 0 ] || [ "$bad" -gt 0 ] || bad=1
  passed=$((passed + ok)) failed=$((failed + bad))
  echo "=== $name: $((SECONDS - began)) s"
  [ "$bad" -gt 0 ] || return 0
  echo "FAILED: $name" >>"$work/failures"
  awk '/^ FAIL / { left = 10 } /^ ❯ / { left = 0 } left > 0 && NF { left--; print substr($0, 1, 200) }' \
    "$work/output" >>"$work/failures"
  return 1
}

# install_for [AREA…]
install_for() {
  step 'programs of the labs' bash test/support/labs/install.sh "$@" && use_node "$(<.nvmrc)" && step 'dependencies' npm ci
}

# use_node VERSION: downloads that Node, and puts it first in the PATH.
use_node() {
  # Some labs run Node as another user.
  chmod a+x "$work"
  step "Node $1" .ci/install-node.sh "$1" "$work/node-$1" || return
  PATH=$work/node-$1/bin:$PATH
}

# test_short_tier [ARGUMENT…]: the arguments go to Vitest.
test_short_tier() {
  step 'tests' .ci/only-loopback.sh npm test -- "$@"
  step 'test/integration' .ci/only-loopback.sh npm run test:integration -- "$@"
  step 'test/labs' npm run test:labs -- "$@"
  step 'checks' npm run check
  lint_shell_scripts
}

# test_on_node VERSION: runs the unit and integration tests with another Node.
test_on_node() {
  local PATH=$PATH
  use_node "$1" || return
  step "tests on Node $1" .ci/only-loopback.sh npm test
  step "test/integration on Node $1" .ci/only-loopback.sh npm run test:integration
}

# test_with_seed SEED: runs the tests of both tiers that use random data, directly or through a helper.
test_with_seed() {
  local users files
  mapfile -t users < <(git grep -lE "'fast-check'|/seed\.ts'|choose.*/sample\.ts'" -- 'test/*/*.ts' ':!test/support')
  mapfile -t files < <(printf "/%s'\n" "${users[@]##*/}" | git grep -lFf - -- 'test/*.test.ts')
  step "tests with RACKWATCH_SEED=$1" env RACKWATCH_SEED="$1" .ci/only-loopback.sh npm test -- "${users[@]}" "${files[@]}"
  step "test/integration with RACKWATCH_SEED=$1" env RACKWATCH_SEED="$1" .ci/only-loopback.sh \
    npm run test:integration -- "${users[@]}" "${files[@]}" --passWithNoTests
  step "test/labs with RACKWATCH_SEED=$1" env RACKWATCH_SEED="$1" npm run test:labs -- "${users[@]}" "${files[@]}"
  step "test/system with RACKWATCH_SEED=$1" env RACKWATCH_SEED="$1" npm run test:system -- "${users[@]}" "${files[@]}"
}

# Finds the scripts by their first line, because some have no extension.
lint_shell_scripts() {
  local scripts
  mapfile -t scripts < <(git grep -nE '^#(!.*[/ ](ba)?sh$| shellcheck shell=)' | sed -n 's/:1:#.*//p'; git ls-files '*.sh')
  mapfile -t scripts < <(printf '%s\n' "${scripts[@]}" | sort -u)
  step 'shell scripts' shellcheck --external-sources --source-path=SCRIPTDIR --severity=warning "${scripts[@]}"
}

# Prints the failures and the totals, and exits with 0 only if nothing has failed.
finish() {
  cat "$work/failures"
  echo "$passed passed, $failed failed"
  exit $((failed > 0))
}
