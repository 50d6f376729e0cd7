import { describe, expect, test } from 'vitest';
import { readDocuments } from '../../../tools/vite/siteDocuments.mjs';
import { PERIODS } from '../../../src/simulator/engine/sentinel/periods.ts';
import { NodeDirectory } from '../../../src/model/formats/faults/NodeDirectory.ts';
import { readScript } from '../../../src/model/formats/faults/readFaults.ts';
import { setupOf } from '../../../src/model/formats/lessons/setupOf.ts';
import { ANSWERS } from '../../../src/content/guide/answers/answers.table.ts';
import { CHAPTERS } from '../../../src/content/guide/chapters.ts';
import { EXERCISES } from '../../../src/content/lessons/courses.ts';
import { localRun } from '../../../tools/build/site/localRun.ts';
import { RUNBOOK_NAMES } from '../../support/runbooks/readRunbook.ts';

const DOCUMENTS = readDocuments();
const textOf = (name: string, language = 'en'): string =>
  DOCUMENTS.get(`guide/${language}/${name}.md`) ?? '';
const all = (text: string, pattern: RegExp): string[] =>
  [...text.matchAll(pattern)].map(([, found = '']) => found);

describe.each(Object.entries(CHAPTERS))('the chapter %s', (name, figures) => {
  test('has at most 1,200 words with its captions, and its three to five figures in order', () => {
    const captions = figures.flatMap(({ steps }) => steps.map(({ text }) => text.en));

    expect([textOf(name), ...captions].join(' ').split(/\s+/).length).toBeLessThanOrEqual(1_200);
    expect([3, 4, 5]).toContain(figures.length);
    for (const language of ['en', 'zh'])
      expect(all(textOf(name, language), /^<figure id="(.*)"><\/figure>$/gm)).toEqual(
        figures.map((one) => one.name),
      );
  });

  test('ends with its settings and an exercise, and links only exercises that exist', () => {
    const linked = all(textOf(name), /index\.html#(?!learn\/)([a-z-]+)/g);

    expect(all(textOf(name), /^## (.*)/gm).slice(-2)).toEqual(['Settings that matter', 'Try it']);
    expect(textOf(name).split('## Try it')[1]).toContain('index.html#');
    expect(EXERCISES.map((one) => one.name)).toEqual(expect.arrayContaining(linked));
  });
});

test.each([
  ...Object.keys(CHAPTERS),
  ...RUNBOOK_NAMES.map((name) => `runbook-${name}`),
  ...ANSWERS.map(({ name }) => `answers/${name}`),
  'errors',
  'questions',
  'troubleshooting',
  'README',
])('the Chinese %s has the same paragraphs, code, metrics and links as the English', (name) => {
  const outline = (text: string) =>
    text.split('\n\n').map((paragraph) => ({
      code: all(paragraph, /`([^`\n]+)`/g).toSorted(),
      metrics: all(paragraph, /\{([a-z-]+\.\w+)\}/g),
      links: all(paragraph, /\]\(([^)]*index\.html#[a-z-]+|[^)#]*)/g),
    }));

  expect(outline(textOf(name, 'zh'))).toEqual(outline(textOf(name)));
});

test('each default in a table of settings is the reply of a Redis 7.0 without a configuration', async () => {
  const ofSentinel = ['down-after-milliseconds', 'failover-timeout'];
  const rows = Object.keys(CHAPTERS)
    .flatMap((name) => [...textOf(name).matchAll(/^\| `([a-z-]+)` \| (?:`(.*?)`|none) \|/gm)])
    .map(([, name = '', value = '']) => ({ name, value }))
    .filter(({ name }) => !ofSentinel.includes(name));
  const setup = { ...setupOf({ name: 'defaults', world: { kind: 'replication' } }), config: {} };
  const inputs = readScript(
    rows.map(({ name }) => `1 A> CONFIG GET ${name}`),
    new NodeDirectory(setup),
  );

  const { replies } = await localRun().ask('run.facts', {
    setup,
    inputs,
    atUs: 2e6,
    sinceUs: 0,
  });

  expect(rows.length).toBeGreaterThan(20);
  expect(replies.map(({ text }) => text.trim())).toEqual(
    rows.map(({ name, value }) => `1) "${name}"\n2) "${value === '1mb' ? 2 ** 20 : value}"`),
  );
});

test.each([
  ['down-after-milliseconds', PERIODS.defaultDownAfter],
  ['failover-timeout', PERIODS.defaultFailoverTimeout],
])('the default of Sentinel’s %s is that of the simulated Sentinel', (name, value) => {
  expect(textOf('sentinel')).toContain(`| \`${name}\` | \`${value}\` |`);
});
