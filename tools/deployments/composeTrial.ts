/** Draws a Compose project with a master, replicas and Sentinels, spread over several files. */
import { Draw, linesText } from './Draw.ts';
import type { Trial } from './Trial.ts';

type Files = Record<string, string>;

const json = JSON.stringify;

/** Returns an expression that always has a value, whichever variables the .env file sets. */
function drawSize(draw: Draw): string {
  return draw.one(
    '10mb', '$SIZE', '${SIZE}', '${SIZE:?is needed}', '${SIZE?}', '${OTHER:-20mb}', '${EMPTY:-21mb}',
    '${EMPTY-2}2mb', '${OTHER:-${SIZE:-23mb}}', '${SIZE:+24mb}', '2${EMPTY+5}mb', '2${OTHER:+6}mb', '${DERIVED}',
  ); // prettier-ignore
}

function drawDotenv(draw: Draw, size: number): string {
  const line = draw.one(
    'SIZE=@',
    'SIZE="@"',
    "SIZE='@'",
    'export SIZE=@',
    'SIZE = @ # cache',
    'SIZE: @',
  );
  return linesText([
    '# Sizes',
    line.replace('@', `${size}mb`),
    draw.one('EMPTY=', 'EMPTY=""'),
    draw.one('DERIVED=1${SIZE}', 'DERIVED="1$SIZE"', 'DERIVED=${MISSING:-5mb}'),
    `COPIES=${draw.one(1, 2, 3)}`,
    ...draw.some('OTHER=40mb', 'COMPOSE_PROFILES=extra'),
  ]);
}

function drawCommand(draw: Draw, role: readonly string[]): string {
  const options = [...role, `repl-backlog-size ${drawSize(draw)}`, ...draw.directives()];
  const line = `redis-server ${options.map((one) => `--${one}`).join(' ')}`;
  const words = line.match(/\$\{[^}]* [^}]*\}|\S+/g) ?? [];
  return draw.one(
    json(line),
    `>\n      ${line.replaceAll(' --', '\n      --')}`,
    json(words.map((word) => (word === '""' ? '' : word))),
    json(`sh -c '${line} --maxmemory $$LIMIT'`),
    json(['sh', '-c', `${line} --maxmemory "$\${LIMIT:-7mb}" & wait`]),
    json(
      `${line} --maxmemory "8mb" ${draw.one('&', '&& echo done', '; echo done', '> /dev/null')}`,
    ),
  );
}

function drawEnvironment(draw: Draw): string {
  const size = drawSize(draw);
  return draw.one(json([`LIMIT=${size}`]), json({ LIMIT: size }), json(['SIZE', `LIMIT=${size}`]));
}

/** Returns keys that a service may have itself, inherit, or receive from an override. */
function drawKeys(draw: Draw, tags: readonly string[] = ['']): readonly string[] {
  return draw.some(
    `environment: ${draw.one(...tags)} ${drawEnvironment(draw)}`,
    `env_file: ${draw.one(...tags)} ${draw.one('a.env', '[b.env, a.env]', '[b.env]', '[{ path: none.env, required: false }]')}`,
    `restart: ${draw.one('always', '"no"', 'unless-stopped')}`,
    `mem_limit: ${draw.one('256m', '1g', '${SIZE}', '536870912')}`,
  );
}

function serviceText(name: string, keys: readonly string[]): string {
  return `  ${name}:\n${linesText(keys.map((key) => `    ${key}`))}`;
}

function drawServer(
  draw: Draw,
  name: string,
  role: readonly string[],
  extra: readonly string[] = [],
): string {
  const base = draw.one(
    ['image: redis:7.2', 'environment: [LIMIT=9mb]'],
    ['<<: *server'],
    ['extends: { file: shared/base.yaml, service: server }'],
    role.length === 0
      ? ['<<: [*server]']
      : [draw.one('extends: master', 'extends: { service: master }')],
  );
  const keys = drawKeys(draw).filter((key) => base.length === 1 || !key.startsWith('environment'));
  return serviceText(name, [...base, ...keys, `command: ${drawCommand(draw, role)}`, ...extra]);
}

function drawSentinel(draw: Draw): string {
  const lines = [
    'resolve-hostnames yes',
    `monitor cache master 6379 ${draw.one('2', '${QUORUM:-2}', '${COPIES}')}`,
    `down-after-milliseconds cache ${draw.one('3000', '$$DOWN', '$${DOWN}')}`,
  ];
  const script = [
    ...lines.map((line) => `echo "sentinel ${line}" >> /tmp/s.conf`),
    'redis-sentinel /tmp/s.conf',
  ];
  return serviceText('sentinel', [
    'image: redis:7.2',
    'environment: { DOWN: 4000 }',
    `command: ${draw.one(json(['sh', '-c', script.join('\n')]), json(`sh -c '${script.join(' && ')}'`), json(`sh -c ${json(script.join('\n'))}`))}`,
    draw.one('scale: 3', 'deploy: { replicas: 3 }', 'deploy: { replicas: "${COPIES}" }'),
  ]);
}

function drawOverride(draw: Draw): string {
  const keys = drawKeys(draw, ['', '!override']);
  const reset = draw.some('restart: !reset null', 'mem_limit: !reset null', 'env_file: !reset []');
  const isFree = (key: string): boolean =>
    !keys.some((one) => one.split(':')[0] === key.split(':')[0]);
  const replica = draw.one(
    `command: ${drawCommand(draw, ['replicaof master 6379'])}`,
    'deploy: { replicas: 2 }',
    'command: !reset null',
  );
  return `services:\n${serviceText('master', ['init: true', ...keys, ...reset.filter(isFree)])}${serviceText('replica', [replica])}`;
}

function drawSharedFiles(draw: Draw): Files {
  const included = [
    'image: redis:7.2',
    'environment: [LIMIT=3mb]',
    `command: ${drawCommand(draw, ['replicaof master 6379'])}`,
  ];
  const base = [
    'image: redis:7.2',
    draw.one('env_file: a.env', `environment: ${drawEnvironment(draw)}`),
    ...draw.some('restart: always'),
  ];
  return {
    'app/.env': drawDotenv(draw, 30),
    'app/a.env': `LIMIT=${draw.one('11mb', '"12mb"', '${SIZE}', '${OTHER:-16mb}', '13mb # small')}\n`,
    'app/c.env': 'OTHER=17mb\n',
    'app/b.env': 'LIMIT=14mb\n',
    'app/shared/a.env': 'LIMIT=15mb\n',
    'app/shared/base.yaml': `services:\n${serviceText('server', base)}`,
    'app/shared/more.yaml': `services:\n${serviceText('included', included)}`,
    ...draw.maybe({ 'app/shared/.env': 'SIZE=50mb\nOTHER=51mb\n' }),
  };
}

export function composeTrial(seed: number): Trial {
  const draw = new Draw(seed);
  const role = ['replicaof master 6379'];
  const main = [
    draw.maybe(
      'include: [shared/more.yaml]\n',
      'include: [{ path: shared/more.yaml }]\n',
      'include: [{ path: [shared/more.yaml], env_file: c.env }]\n',
    ) ?? '',
    `x-server: &server\n  image: redis:\${TAG:-7.2}\n  environment: ${drawEnvironment(draw)}\n`,
    'services:\n',
    drawServer(draw, 'master', []),
    drawServer(draw, 'replica', role, draw.some('deploy: { replicas: "${COPIES}" }')),
    draw.maybe(drawServer(draw, 'spare', role, [`profiles: [${draw.one('extra', 'debug')}]`])) ??
      '',
    draw.maybe(drawSentinel(draw)) ?? '',
  ];
  const layers = {
    'app/compose.yaml': main.join(''),
    ...draw.maybe({
      [draw.one('app/compose.override.yaml', 'app/shared/override.yaml')]: drawOverride(draw),
    }),
  };
  const inputs = Object.keys(layers);
  return {
    files: { ...drawSharedFiles(draw), ...layers },
    inputs,
    command: ['docker-compose', ...inputs.flatMap((file) => ['-f', file]), 'config'],
    repeat: `npm run deployments -- --only compose --seed ${seed}`,
  };
}
