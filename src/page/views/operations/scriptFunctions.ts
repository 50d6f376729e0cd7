/**
 * The Bash functions that an operation's lines call (`engine/operations/lines.ts`). They also work
 * in Bash 3.2, which macOS has. `set -e` has no effect inside a condition, so they fail with `exit`.
 */
import type { T } from '../../../text/i18n/translate.ts';

/** The limits and functions that every script has. */
export function scriptBasics(t: T): string {
  return `# ${t('operations.about_script')}
set -e -o pipefail
SHORT_WAIT=\${SHORT_WAIT:-10}   # ${t('operations.about_shortWait')}
NORMAL_WAIT=\${NORMAL_WAIT:-60} # ${t('operations.about_normalWait')}
LONG_WAIT=\${LONG_WAIT:-3600}   # ${t('operations.about_longWait')}

# ${t('operations.about_fail')}
fail() {
  printf '%s\\n' "\${@%% auth-pass *}" | sed 's/, with args beginning.*//' >&2
  exit 1
}

# ${t('operations.about_undo')}
undo=()
on_failure() { undo=("$(printf '%q ' "$@")" "\${undo[@]}"); }
keep_changes() { undo=(); }
clean_up() {
  set +e
  trap '' HUP INT PIPE
  for command in "\${undo[@]}"; do
    echo "${t('operations.say_undoing')} $command"
    (eval "$command") || echo "${t('operations.say_notUndone')}"
  done >&2
  echo "${t('operations.say_stopped')}" >&2
  exit 1
}
trap clean_up EXIT
trap exit HUP INT PIPE TERM

# ${t('operations.about_redisCli')}
redis-cli() {
  local reply status=0
  reply=$(timeout --foreground $SHORT_WAIT redis-cli -e "$@" 2>&1) || status=$?
  [ $status != 124 ] || reply="${t('operations.say_noReply', { seconds: '$SHORT_WAIT' })}"
  [ $status = 0 ] || fail "${t('operations.say_failed')} redis-cli $*" "$reply"
  tr -d '\\r' <<<"$reply"
}`;
}

/** A function calls only the functions above it. */
export const SCRIPT_FUNCTIONS: Readonly<Record<string, (t: T) => string>> = {
  'sentinel-cli': (t) => `# ${t('operations.about_sentinelCli')}
sentinel-cli() {
  (
    unset REDISCLI_AUTH VALKEYCLI_AUTH
    [ -z "$SENTINEL_AUTH" ] || export REDISCLI_AUTH="$SENTINEL_AUTH"
    redis-cli "$@"
  ) | paste -d ' ' - - || exit 1
}`,

  check: (t) => `# ${t('operations.about_check')}
matches=1
check() {
  local reply
  reply=$("\${@:2}") || exit 1
  [ "$(grep -cE -- "$1" <<<"$reply")" -ge $matches ] ||
    fail "$reply" "${t('operations.say_noMatch', { matches: '$matches', pattern: "'$1'" })} \${*:2}"
}`,

  wait_for: (t) => `# ${t('operations.about_waitFor')}
wait_for() {
  local deadline=$((SECONDS + $1)) problem
  echo "${t('operations.say_waiting', { seconds: '$1', pattern: "'$2'" })} \${*:3}"
  until problem=$(check "\${@:2}" 2>&1); do
    [[ $SECONDS -le $deadline && $problem != *'Connection refused' ]] ||
      fail "$problem" "${t('operations.say_gaveUp')}"
    sleep 0.2
  done
}`,

  within: (t) => `# ${t('operations.about_within')}
within() {
  timeout --foreground "$@" || fail "${t('operations.say_failedOrLate', { seconds: '$1' })} \${*:2}"
}`,

  allow: (t) => `# ${t('operations.about_allow')}
allow() {
  local problem
  problem=$("\${@:2}" 2>&1) || grep -q -- "$1" <<<"$problem" || fail "$problem"
}`,

  try_saving: (t) => `# ${t('operations.about_trySaving')}
try_saving() {
  local problem
  problem=$("$@" 2>&1) && return
  grep -q '^ERR' <<<"$problem" || fail "$problem"
  printf '%s\\n' "$problem" "${t('operations.say_notSaved')}" >&2
}`,

  value_of: (t) => `# ${t('operations.about_valueOf')}
value_of() {
  local reply
  reply=$("\${@:2}") || exit 1
  tr ': ' '\\n\\n' <<<"$reply" | grep -x -A 1 -- "$1" | sed -n 2p ||
    fail "$reply" "${t('operations.say_noMatch', { matches: 1, pattern: "'$1'" })} \${*:2}"
}`,

  only_replica: (t) => `# ${t('operations.about_onlyReplica')}
only_replica() { "\${@:2}" | awk -v name="$1" '$1 == "name" { own = $2 == name } own'; }`,

  by_hand: (t) => `# ${t('operations.about_byHand')}
by_hand() {
  echo "${t('operations.say_byHand')} $1"
  [ ! -t 0 ] || read -r -t $LONG_WAIT -p "${t('operations.say_pressEnter')} " ||
    fail "${t('operations.say_gaveUp')}"
}`,

  stop_old_master: (t) =>
    `stop_old_master() { by_hand "${t('operations.say_stopOldMaster', { address: '$1' })}"; }`,

  wait_until_stopped: (t) => `# ${t('operations.about_waitUntilStopped')}
wait_until_stopped() {
  local deadline=$((SECONDS + LONG_WAIT)) seen=$SECONDS advice=
  while [ $SECONDS -le $((seen + SHORT_WAIT)) ]; do
    sleep 0.2
    env -u REDISCLI_AUTH -u VALKEYCLI_AUTH timeout --foreground $SHORT_WAIT \\
      redis-cli -h "$1" -p "$2" PING &>/dev/null || continue
    seen=$SECONDS
    [ -n "$advice" ] || echo "\${advice:=${t('operations.say_stillRunning', { address: '$1:$2' })}}"
    [ $SECONDS -le $deadline ] || fail "$advice" "${t('operations.say_gaveUp')}"
  done
}`,

  migrate_keys: (t) => `# ${t('operations.about_migrateKeys')}
migrate_keys() {
  local deadline=$((SECONDS + LONG_WAIT)) password databases db keys
  password=$(printf %s "$REDISCLI_AUTH" | sed 's/["\\\\]/\\\\&/g')
  databases=$("\${@:5}" INFO keyspace | sed -n 's/^db\\([0-9]*\\):.*/\\1/p') || exit 1
  for db in $databases; do
    while true; do
      keys=$("\${@:5}" -n $db --no-raw CLUSTER GETKEYSINSLOT $1 10)
      [ "$keys" != '(empty array)' ] || break
      [ $SECONDS -le $deadline ] || fail "${t('operations.say_keysLeft', { slot: '$1' })}"
      keys=$(sed 's/^ *[0-9]*) //' <<<"$keys" | tr '\\n' ' ')
      printf 'MIGRATE %s %s "" %s 60000 %s KEYS %s\\n' "$2" $3 $db "\${password:+AUTH2 $4 \\"$password\\"}" "$keys" |
        check '^(OK|NOKEY)$' within $NORMAL_WAIT "\${@:5}" -n $db
    done
  done
}`,

  check_databases: (t) => `# ${t('operations.about_checkDatabases')}
check_databases() {
  local reply
  reply=$("$@" INFO keyspace) || exit 1
  grep -q '^db[1-9]' <<<"$reply" || return 0
  grep -qE '^valkey-cli (9|[1-9][0-9])' <<<"$(redis-cli --version)" ||
    fail "$reply" "${t('operations.say_otherDatabases')}"
}`,

  advise_repair: (t) =>
    `advise_repair() { echo "${t('operations.say_repair', { address: '$1' })}"; }`,
};
