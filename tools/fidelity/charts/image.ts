/**
 * Stands in for a container's image: the machine's own programs in a bubblewrap sandbox. Names resolve
 * only through the sandbox's hosts file, which has only loopback addresses.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { serverProgram } from '../../realServers/serverPrograms.ts';

export const SERVER = 'redis-8.8';

/** The functions of Bitnami's image that the chart's scripts call. */
const LIBRARY = String.raw`
info() { echo "$*" >&2; }
warn() { info "$@"; }
error() { info "$@"; }
debug() { :; }
is_boolean_yes() { [[ "$1" =~ ^(1|yes|true)$ ]]; }
replace_in_file() { sed -E -i "s"$'\001'"$2"$'\001'"$3"$'\001'g "$1"; }
retry_while() {
  local tries="$2" pause="$3" try
  set -- $1
  [[ -n "$tries" ]] || { tries=12; pause=5; }
  for ((try = 0; try < tries; try++)); do
    "$@" && return 0
    sleep "$pause"
  done
  return 1
}`;

/** Pods share one network, so each program uses its pod's address in place of all or the local one. */
const FILES: Readonly<Record<string, string>> = {
  'bin/redis-server':
    '#!/bin/bash\nexec /server/bin/redis-server "$@" --bind "$POD_IP" --bind-source-addr "$POD_IP" --protected-mode no',
  'bin/redis-sentinel': '#!/bin/bash\nexec redis-server "$@" --sentinel',
  'bin/redis-cli': [
    '#!/bin/bash',
    'for word; do',
    '  shift',
    '  [[ "$word" == localhost || "$word" == 127.0.0.1 ]] && word="$POD_IP"',
    '  set -- "$@" "$word"',
    'done',
    'exec /server/bin/redis-cli -h "$POD_IP" "$@"',
  ].join('\n'),
  // The scripts of redis-ha use [[ ]], which the shell of its image has and dash lacks.
  'bin/sh': '#!/bin/bash\nexec bash "$@"',
  'etc/nsswitch.conf': 'hosts: files',
  'etc/hosts': '',
  ...Object.fromEntries(
    ['libos', 'liblog', 'libvalidations', 'libfile'].map((name) => [`lib/${name}.sh`, LIBRARY]),
  ),
};

/** Writes the image's files, and returns the arguments with which bubblewrap mounts them. */
export function createImage(folder: string): readonly string[] {
  for (const [name, text] of Object.entries(FILES)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), `${text}\n`, { mode: 0o755 });
  }
  const own = Object.keys(FILES).flatMap((name) => {
    const path = name.replace(/^lib\//, 'opt/bitnami/scripts/').replace(/^bin\//, 'image/');
    return ['--ro-bind', join(folder, name), `/${path}`];
  });
  const system = ['/usr', '/bin', '/lib', '/lib64', '/etc/alternatives', '/etc/ssl'];
  return [
    ...'--unshare-user --unshare-pid --unshare-uts --as-pid-1 --die-with-parent --clearenv'.split(
      ' ',
    ),
    ...system.flatMap((path) => ['--ro-bind-try', path, path]),
    '--ro-bind',
    dirname(dirname(serverProgram(SERVER))),
    '/server',
    ...'--proc /proc --dev /dev --dir /tmp --dir /opt/bitnami/redis/etc --dir /opt/bitnami/redis-sentinel/etc'.split(
      ' ',
    ),
    ...'--setenv PATH /image:/usr/bin:/bin'.split(' '),
    ...own,
  ];
}
