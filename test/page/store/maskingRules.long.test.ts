/** Every kind of shared data loses its passwords, and still does what it did. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { builtInQuestion } from '../../../src/analysis/runs/experiments/builtInQuestions.ts';
import { EXERCISES } from '../../../src/content/lessons/courses.ts';
import { toBytes } from '../../../src/model/base/utf8.ts';
import { containsSecret } from '../../../src/model/formats/containsSecret.ts';
import { writeResult } from '../../../src/model/formats/homework/resultText.ts';
import { contentIdOf } from '../../../src/model/formats/lessons/contentIdOf.ts';
import { packBranch } from '../../../src/model/formats/lessons/recordedBranches.ts';
import { withFactors } from '../../../src/model/formats/questions/factors.ts';
import {
  maskLesson,
  withPlaceholders,
} from '../../../src/model/formats/secrets/withPlaceholders.ts';
import { labSetup } from '../../../src/model/formats/setup/labSetup.ts';
import { ENGINE_VERSION } from '../../../src/model/protocol/RunSetup.ts';
import type { WorldInput } from '../../../src/model/protocol/WorldInput.ts';
import * as rules from '../../../src/page/store/maskingRules.ts';
import { engineApi } from '../../../src/simulator/engine/engineApi.ts';
import '../../../src/simulator/lab/register.ts';
import { lessonIn } from '../../support/documentedChallenges.ts';
import { HostBench } from '../../support/hostBench.ts';
import { findPlanted, plantedPasswords } from '../../support/plantedPasswords.ts';
import { recordedLesson, RUN } from '../../support/recordedLesson.ts';
import { replayedTable } from '../../support/replayedTable.ts';
import { labNamed, LabStudent } from '../../support/terminal/LabStudent.ts';

const timed = (inputs: readonly WorldInput[]) =>
  inputs.map((input, at) => ({ atUs: 1_000_000 + at * 400_000, input }));
const command = (...argv: string[]): WorldInput => ({
  type: 'console.command',
  console: 0,
  node: 0,
  argv: argv.map(toBytes),
  follow: true,
});
const typed = (text: string): WorldInput => ({ type: 'terminal.type', terminal: 1, text });
const labOf = (...lines: string[]) => ({ setup: labSetup(), inputs: timed(lines.map(typed)) });

function newBench() {
  const bench = new HostBench(engineApi);
  bench.returnsFrames = false;
  return bench;
}

async function share<Data>(rule: rules.MaskingRule<Data>, data: Data) {
  const bench = newBench();
  const masked = rule.mask(data);
  const isSame = await rule.isSame(data, masked, async (name, payload) => bench.ask(name, payload));
  return { data: masked.data, isSame, planted: findPlanted(JSON.stringify(masked.data)) };
}

function runWith([first = '', wrong = '', user = '', field = '', master = '']: string[]) {
  const inputs = timed([
    command('CONFIG', 'SET', 'masterauth', master),
    command('HSET', 'user:1', 'password', field),
    command('CONFIG', 'SET', 'requirepass', first),
    command('AUTH', wrong),
    command('AUTH', first),
    command('ACL', 'SETUSER', 'ann', 'on', `>${user}`, '+@all'),
    command('AUTH', 'ann', user),
  ]);
  return { ...RUN, inputs, atUs: 5_000_000 };
}

function repliesOf(run: typeof RUN) {
  const bench = newBench();
  bench.get('run.open', run);
  return bench.host.session!.run.cursor.typedCommands().map(({ replies }) => replies.at(-1)?.text);
}

test('a run, a comparison and a recorded lesson have no password, and the same replies @costly', async () => {
  const property = fc.asyncProperty(plantedPasswords(5), async (passwords) => {
    const run = runWith(passwords);
    const lesson = { ...recordedLesson(`We send ${passwords[0]}.`), branches: [packBranch(run)] };

    const shared = await share(rules.RUN_RULE, run);

    const clean = { isSame: true, planted: [] };
    expect(shared).toMatchObject(clean);
    expect(repliesOf({ ...run, ...shared.data })).toEqual(repliesOf(run));
    expect(repliesOf(run).join()).toMatch(/WRONGPASS.*OK/s);
    expect(containsSecret(run.inputs.slice(1, 2))).toBe(true);
    expect(containsSecret(shared.data)).toBe(false);
    expect(withPlaceholders(shared.data).data).toBe(shared.data);
    expect(await share(rules.PAIR_RULE, [run, run])).toMatchObject(clean);
    expect(await share(rules.LESSONS_RULE, [lesson])).toMatchObject(clean);
  });
  await fc.assert(property, { numRuns: 5 });
});

const LABS: Record<string, (password: string) => string[]> = {
  options: (one) => [
    `redis-server --requirepass '${one}' --daemonize yes`,
    `redis-cli -a '${one}' ping`,
  ],
  variable: (one) => [
    `W='${one}'`,
    'redis-server --requirepass "$W" --daemonize yes',
    'redis-cli -a "$W" ping',
  ],
  file: (one) => [
    `echo 'requirepass "${one}"' > r.conf`,
    'redis-server r.conf --daemonize yes',
    `REDISCLI_AUTH='${one}' redis-cli ping`,
  ],
  sed: (one) => [
    "echo '# requirepass foobared' > r.conf",
    `sed -i 's/# requirepass foobared/requirepass "${one}"/' r.conf`,
    'redis-server r.conf --daemonize yes',
    `redis-cli --pass '${one}' ping`,
  ],
  user: (one) => [
    'redis-server --daemonize yes',
    `redis-cli acl setuser ann on '>${one}' +@all`,
    `redis-cli auth ann '${one}' | grep OK && redis-cli ping`,
  ],
  url: (one) => [
    `redis-server --requirepass '${one}' --daemonize yes`,
    `redis-cli -u redis://default:${encodeURIComponent(one)}@127.0.0.1:6379 ping`,
  ],
};

test.each(Object.entries(LABS))(
  'a lab still logs in with a password in its %s',
  async (_, lines) => {
    const passwords = [
      ...['', '-Tail', ' two', '@%', 'ä'].map((ending) => `Qz111111k${ending}`),
      'plum',
    ];
    for (const password of passwords) {
      const shared = await share(rules.RUN_RULE, labOf(...lines(password)));

      const bench = newBench();
      bench.get('run.open', { ...shared.data, atUs: 5_000_000 });
      bench.wait(1_000);
      expect(shared).toMatchObject({ isSame: true, planted: [] });
      expect(JSON.stringify(shared.data.inputs)).not.toMatch(/plum|two|Tail/);
      expect(JSON.stringify(bench.events('terminals'))).toContain('PONG');
    }
  },
);

test.each([
  ['compose.yaml', 'environment:\n  REDIS_PASSWORD: Qz111111k two\n  OTHER: 1'],
  ['compose.yaml', 'command: redis-server --requirepass ${WORD:-Qz111111k}'],
  ['compose.yaml', 'test: ["CMD", "redis-cli", "-a", "Qz111111k", "ping"]'],
  ['pod.yaml', '- name: REDIS_PWD\n  value: "Qz111111k"'],
  ['.env', 'API_SECRET=Qz111111k'],
  ['redis_password.txt', 'Qz111111k\n'],
  ['sentinel.conf', 'sentinel auth-pass mymaster Qz111111k'],
  ['key.pem', '-----BEGIN PRIVATE KEY-----\nQz111111k\nQz222222k\n-----END PRIVATE KEY-----'],
])('the secret in %s is replaced: %j', (path, text) => {
  const { data } = withPlaceholders({ type: 'file.save', path, text });

  expect(data.text).not.toMatch(/Qz|two/);
  expect(data.text).toHaveLength(text.length);
});

test('the answer to a prompt for a password is replaced', () => {
  const { data } = withPlaceholders(labOf('redis-cli --askpass', 'plum', 'PING'));

  expect(data.inputs.map(({ input }) => input)).toEqual(
    ['redis-cli --askpass', 'xxx1', 'PING'].map(typed),
  );
});

test('placeholders that change a run are reported', async () => {
  const start = 'redis-server --requirepass plum --daemonize yes';
  const assembled = labOf(start, 'redis-cli -a $(echo pl)um ping');

  expect(await share(rules.RUN_RULE, assembled)).toMatchObject({ isSame: false });
});

test('a question has no password in its settings, factors or faults', async () => {
  const question = withFactors(
    {
      ...builtInQuestion('replicas', RUN.setup, []),
      settings: 'requirepass Qz111111k; masterauth Qz111111k',
      cases: [{ name: '', faults: ['0 A> AUTH Qz222222k'], metrics: ['lostWrites'] }],
    },
    [{ setting: 'masterauth', values: ['Qz111111k', 'Qz333333k'] }],
  );

  const shared = await share(rules.QUESTION_RULE, question);

  expect(shared).toMatchObject({ isSame: true, planted: [] });
  expect(shared.data.settings).toBe('requirepass xxxxxxxx1; masterauth xxxxxxxx1');
  expect(shared.data.factors?.[0]?.values[0]).toBe('xxxxxxxx1');
});

test('a scripted lesson is masked and played, and a sentence about AUTH stays as it is', async () => {
  const text = 'The AUTH command needs Qz111111k, because requirepass is set.';
  const script = ['1 A> CONFIG SET requirepass Qz111111k'];
  const goal = { metric: 'lostWrites', atMost: 0 };
  const file = {
    version: 4,
    name: 'login',
    title: 'Login',
    opensAtS: 2,
    script,
    steps: [{ text }],
    goal,
  };

  const shared = await share(rules.LESSON_RULE, lessonIn(JSON.stringify(file)));

  expect(shared).toMatchObject({ isSame: true, planted: [] });
  expect(shared.data.steps[0]?.text.en).toBe(text.replace('Qz111111k', 'xxxxxxxx1'));
});

test('a challenge keeps its own passwords, and a placeholder never equals a kept password', () => {
  const challenges = EXERCISES.filter(({ challenge }) => challenge);
  const own = [command('AUTH', 'xxxxxxxx1'), command('AUTH', 'Qz111111k')];

  const { data } = withPlaceholders([command('AUTH', 'Qz222222k'), ...own], own[1]);

  expect(challenges.filter((one) => maskLesson(one).data !== one)).toEqual([]);
  expect(data).toEqual([command('AUTH', 'xxxxxxxx2'), ...own]);
});

const resultOf = (work: object) => ({
  engineVersion: ENGINE_VERSION,
  name: 'Ada',
  seedName: 'Ada',
  copiedAtS: 0,
  assignment: null,
  works: [{ seed: 42, claimsSolved: true, ...work } as never],
});

test("a lab's result has no password, and keeps its mark", async () => {
  const lesson = labNamed('replication-lab');
  const student = new LabStudent(lesson);
  student.type('export PASSWORD=Qz111111k', 1);
  const { solution } = student.followHints();
  const work = {
    exercise: lesson.name,
    content: contentIdOf(lesson),
    solution,
    checks: 1,
    hints: 0,
  };
  expect(findPlanted(JSON.stringify(work))).not.toEqual([]);

  const shared = await share(rules.resultRule([lesson]), resultOf(work));

  const { rows } = await replayedTable(await writeResult(shared.data), [lesson]);
  expect(shared).toMatchObject({ isSame: true, planted: [] });
  expect(rows[0]?.cells.get(lesson.name)?.mark).toBe('solved');
});

test("the class table accepts a lesson's original and masked forms", async () => {
  const inputs = [...timed([command('AUTH', 'Qz111111k')]), ...RUN.inputs];
  const lesson = { ...recordedLesson(), branches: [packBranch({ ...RUN, inputs })] };
  const ids = [lesson, maskLesson(lesson).data].map(contentIdOf);
  expect(new Set(ids).size).toBe(2);

  for (const content of ids) {
    const answers = { 0: { option: 1, choices: {} } };
    const result = resultOf({ exercise: lesson.name, content, answers, choices: {} });

    const { rows } = await replayedTable(await writeResult(result), [lesson]);

    expect(rows[0]?.cells.get(lesson.name)?.mark).toBe('solved');
    expect(rows[0]?.remarks).toEqual([]);
  }
});
