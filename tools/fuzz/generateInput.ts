/** Draws damaged and oversized deployment files, and plants passwords in them. Nothing in them is executed. */
import { Draws } from '../shell/Draws.ts';
import { generateScript } from '../shell/generateScript.ts';
import { PLAIN_TEXTS } from './plainTexts.ts';

export type Input = Readonly<Record<string, string>>;

/** Every planted password contains this, in each of its words. */
export const PLANTED = /zq7wxy/i;
const PASSWORDS = [
  'Zq7wxy',
  'Zq7wxy',
  'ab$Zq7wxy',
  '"Zq7wxy aZq7wxy2"',
  '|Zq7wxy',
  '*Zq7wxy',
  '!Zq7wxy',
  'a@Zq7wxy/b',
  "'Zq7wxy",
];
/** A letter after `¤` marks the place for a password of that kind, and `%` stands for the password. */
const PLANTS: Readonly<Record<string, readonly string[]>> = {
  o: ['--requirepass %', '--masterauth\n      %', '--replicaof redis://u:Zq7wxy@cache 6379'],
  d: ['requirepass %', 'masterauth "a\nZq7wxy b"', 'user app on >Zq7wxy', 'sentinel auth-pass m %'],
  k: ['password: %', 'REDIS_PASSWORD: %'],
  v: ['REDIS_PASSWORD=%', 'HOST=redis://:Zq7wxy@cache'],
};
const HOSTILE = [
  'while true; do :; done',
  'f() { f | f; }; f',
  'while :; do a=$a$a; done',
  'while :; do set -- "$@" "$@" x; done',
  'while :; do l=("${l[@]}" "${l[@]}"); done',
  'while :; do sed -i "s/./&&&&/g" f; done',
  'while :; do a=${a//?/$a}; done',
  'while :; do cat f f >> f; mkdir -p x; cd x; done',
  'while :; do eval "a=$((n++))$a"; redis-cli $a; done',
  'for i in {1..999}; do redis-server --port $i & done',
  'echo {1..999}{1..999}{1..999}',
  '[[ aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa! =~ ^(a+)+$ ]]',
  'echo "include /data/f" >> f; redis-server f',
];
const PIECES = [
  ...' \t\n"\'`\\$#&*!|>-:,=/.;(){}[]a1\u00A0'.split(''),
  '${',
  '$(',
  '$((',
  '${a:-',
  '{{',
  '- ',
  'a: ',
  '&x ',
  '*x ',
  '<<: ',
  '../',
  '\n  ',
  '$a',
  'a-',
];

function templates(script: string, pasted: string): readonly Input[] {
  const indented = script.replaceAll('\n', '\n              ');
  const service = 'services:\n  cache:\n    image: redis:7.0\n';
  return [
    {
      'compose.yml': `${service}    restart: always\n    env_file: .env\n    command: >\n      redis-server --save "" ¤o --appendonly no --masterauth \${REDIS_PASSWORD}\n  replica:\n    image: bitnami/redis:7.0\n    environment:\n      ¤k\n      REDIS_REPLICATION_MODE: slave\n      REDIS_MASTER_HOST: \${HOST:-cache}\n`,
      '.env': '¤v\nA=1\nB=${A}${A}\n',
    },
    {
      'compose.yml': `${service}    build: .\n    volumes: ["./redis.conf:/etc/redis.conf"]\n`,
      Dockerfile: 'FROM redis:7.0\nENV A=1\nCOPY run.sh /run.sh\nCMD ["bash", "/run.sh"]\n',
      'run.sh': `#!/bin/bash\n${script}\nexec redis-server /etc/redis.conf ¤o\n`,
      'redis.conf': 'port 6379\n¤d\nappendonly yes\n',
    },
    {
      'cache.yaml': `apiVersion: v1\nkind: Secret\nmetadata: {name: s}\nstringData:\n  ¤k\n---\napiVersion: apps/v1\nkind: StatefulSet\nmetadata: &x {name: cache}\nspec:\n  replicas: 2\n  template:\n    spec:\n      containers:\n        - name: redis\n          image: redis:7.0\n          envFrom: [{secretRef: {name: s}}]\n          readinessProbe: {exec: {command: [sh, -c, "redis-cli ping | grep PONG"]}}\n          command:\n            - bash\n            - -c\n            - |\n              ${indented}\n              exec redis-server --requirepass "$REDIS_PASSWORD" ¤o\n`,
    },
    {
      'values.yaml':
        'architecture: replication\nauth:\n  ¤k\nsentinel:\n  enabled: true\nreplica:\n  replicaCount: 2\ncommonConfiguration: |-\n  appendonly no\n  ¤d\n',
    },
    { 'redis.conf': 'port 6379\n¤d\nreplicaof 10.0.0.1 6379\nsave 60 1\n' },
    {
      'sentinel.conf':
        'sentinel monitor m 10.0.0.1 6379 2\n¤d\nsentinel down-after-milliseconds m 5000\n',
    },
    {
      'start.sh': `#!/bin/sh\n${script}\nredis-server --port 7000 ¤o &\nredis-server --port 7001 --replicaof 127.0.0.1 7000\n`,
    },
    { 'pasted.txt': pasted },
    { 'pasted.txt': pasted },
  ];
}

/** Repeats a few lines with other names and numbers, which finds loops that compare every pair of items. */
function widened(text: string, draws: Draws): string {
  const lines = text.split('\n');
  const from = draws.below(lines.length);
  const block = lines
    .slice(from, from + 1 + draws.below(6))
    .join('\n')
    .replaceAll('¤', '');
  const length = Math.min(draws.pick([2, 3, 50, 2_000, 20_000]), 400_000 / (block.length + 1));
  const changed = draws.pick([
    /(?<![\w.])\w{1,40}(?=[:=])/,
    /\b$/m,
    /(?<=\b10\.0\.0\.)|(?<=name[:=] ?)/g,
  ]);
  const copies = Array.from({ length }, (_, at) => block.replace(changed, `$&${at}`));
  return [...lines.slice(0, from), ...copies, ...lines.slice(from)].join('\n');
}

function damaged(text: string, draws: Draws): string {
  if (draws.below(8) === 0) return widened(text, draws);
  const at = draws.below(text.length + 1);
  const end = Math.min(text.length, at + draws.below(40));
  const times = draws.pick([1, 1, 1, 1, 2, 3, 50, 2_000, 60_000]);
  const added = draws.pick([
    '',
    draws.pick(PIECES),
    draws.pick(PIECES),
    text.slice(at, end).replaceAll('¤', ''),
  ]);
  return (
    text.slice(0, at) +
    added.repeat(Math.min(times, 200_000 / (added.length + 1))) +
    text.slice(added === '' ? end : at)
  );
}

/** The passwords are planted last, so that the damage does not remove what makes them passwords. */
export function generateInput(seed: number): Input {
  const draws = new Draws(seed);
  const script = `${generateScript(seed)}\n${draws.below(6) === 0 ? draws.pick(HOSTILE) : ':'}`;
  const files = Object.entries(draws.pick(templates(script, draws.pick(PLAIN_TEXTS)))).map(
    ([name, whole]) => {
      const text = Array.from({ length: draws.below(4) }).reduce<string>(
        (now) => damaged(now, draws),
        whole,
      );
      const planted = text.replaceAll(/¤([odkv])/g, (_, kind: string) =>
        draws.pick(PLANTS[kind] ?? []).replace('%', () => draws.pick(PASSWORDS)),
      );
      return [name, planted];
    },
  );
  return Object.fromEntries(files);
}
