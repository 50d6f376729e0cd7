/** A Dockerfile step or an image that is not understood causes neither a pass, an error nor a fix. */
import { expect, test } from 'vitest';
import { runCheck } from '../../../../src/node/cli/check/runCheck.ts';
import { folderOf } from '../../../support/folderOf.ts';
import { readAsFiles } from '../../../support/gatherTexts.ts';

type Texts = Record<string, string>;

async function codesIn(files: Texts) {
  const { deployments, facts } = await readAsFiles(files);
  const all = [...facts, ...deployments.flatMap(({ plan }) => plan.problems)];
  return [...new Set(all.flatMap(({ code, severity }) => (severity ? [code] : [])))];
}

const COPY = 'COPY db.conf /conf/db.conf\n';
const SED = 'RUN sed -i "s/_HZ_/$HZ/" /conf/db.conf\n';
const built = (steps: string, build = 'args: { HZ: 20 }', keys = ''): Texts => ({
  'compose.yml': `services:\n  db: { build: { context: ., ${build} }, ${keys} }\n`,
  Dockerfile: `FROM redis:7.2 AS first\nCMD ["redis-server", "/conf/db.conf"]\n${steps}`,
  'db.conf': 'appendonly yes\nhz _HZ_\n',
});

test.each([
  ['a build argument', built(`ARG HZ\n${COPY}${SED}`)],
  ['the default of an argument', built(`ARG HZ=20\n${COPY}${SED}`, '')],
  ['the environment at that step', built(`ENV HZ=20\n${COPY}${SED}ENV HZ=30\n`, '')],
  [
    'no variable of the container',
    built(`ARG HZ\n${COPY}${SED}`, undefined, 'environment: [HZ=30]'),
  ],
  ['an argument of its base stage', built(`ARG HZ\nFROM first\n${COPY}${SED}`)],
  [
    'only the steps of its target',
    built(`ARG HZ=20\n${COPY}${SED}FROM first\nRUN echo hz 30 > /conf/db.conf`, 'target: first'),
  ],
])('a RUN step uses %s', async (_, files) => {
  const [read] = (await readAsFiles(files)).deployments;

  expect([read?.plan.problems, read?.plan.confs[0]?.config['hz']]).toEqual([[], '20']);
});

test.each([
  ['RUN perl -pi -e s/_HZ_/20/ /conf/db.conf'],
  ['RUN python3 /render.py'],
  ['RUN /setup.sh'],
  ['RUN sed -i -f /edits /conf/db.conf'],
  ['RUN <<END\nsed -i s/_HZ_/20/ /conf/db.conf\nCMD ["true"]\nEND'],
  ['RUN if [ "$(uname -m)" = arm64 ]; then sed -i s/_HZ_/20/ /conf/db.conf; fi'],
  ['RUN render\nRUN echo save 60 1 >> /conf/db.conf'],
  ['RUN render\nRUN cp /conf/db.conf /tmp/a.conf\nCMD ["redis-server", "/tmp/a.conf"]'],
])('after the step %j, the file is unknown and is not rejected', async (step) => {
  const codes = await codesIn(built(`${COPY}${step}\n`));

  expect(codes.filter((code) => code !== 'unknownConf')).toEqual(['unknownBuildStep']);
});

test.each([
  ['precedes the copy', built(`RUN make install\n${COPY}`)],
  ['installs a package', built(`${COPY}RUN apt-get update && apt-get install -y curl\n`)],
  ['cannot reach a mount', built('RUN render\n', '', 'volumes: [./db.conf:/conf/db.conf]')],
])('a step that %s leaves the invalid line an error', async (_, files) => {
  expect(await codesIn(files)).toEqual(['confRefused']);
});

const beside = (service: string): Texts => ({
  'compose.yml': `services:
  main: { image: "redis:7.2", command: redis-server --appendonly yes, volumes: ["data:/data"] }
  other: { ${service} }
`,
});

test.each([
  ['image: example/store, command: [--replicaof, main, "6379"]', ['unknownImage']],
  ['image: example/store, command: /w/s.conf --sentinel', ['unknownImage']],
  ['image: example/store, command: launch --slaveof main 6379', ['unknownImage']],
  ['image: example/valkey-with-modules', ['unknownImage']],
  ['image: example/redis-node, command: --replicaof main 6379', ['unknownConf']],
  ['image: example/redis_exporter, command: [--redis.addr=main]', []],
  ['image: example/shop, command: [--sentinel-host, main]', []],
])('the service { %s } gives %j', async (service, codes) => {
  expect(await codesIn(beside(service))).toEqual(codes);
});

test('a deployment with an unknown image has conditional results until that finding is accepted @costly', async () => {
  const folder = folderOf(beside('image: example/store, command: /w/s.conf --sentinel'));

  const open = await runCheck([folder], {});
  const accepted = await runCheck([folder], { ignore: 'unknown-image/other' });

  expect(open.findings.map(({ id, severity }) => `${severity} ${id}`)).toEqual([
    'warning no-failover/main',
    'warning unknown-image/other',
  ]);
  expect([open.isComplete, open.untested]).toEqual([false, ['other']]);
  expect(open.verdict).toMatch(/^If other runs no node of this deployment: /);
  expect(accepted.findings.map(({ id }) => id)).toEqual(['no-failover/main']);
});

test('an accepted build step brings back the errors of its file', async () => {
  const folder = folderOf(built(`${COPY}RUN render\n`));

  const { findings } = await runCheck([folder], { ignore: 'unknown-build-step' });

  expect(findings.map(({ id }) => id)).toContain('conf-refused/hz');
});
