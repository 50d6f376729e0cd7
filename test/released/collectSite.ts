/**
 * Collects links on the servers that release 9998e34e added, its lesson files and exercise IDs, and
 * the addresses of its guide and manual.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { contentIdOf } from '../../src/model/formats/lessons/contentIdOf.ts';
import { EXERCISES, LESSONS } from '../../src/content/lessons/courses.ts';
import { test } from '../e2e/fixtures.ts';
import { lessonIn } from '../support/documentedChallenges.ts';
import { keep } from './keep.ts';
import { keepLink, openWith } from './releasedPage.ts';
import { checkoutOfRelease } from './siteSetup.ts';

const RUNS: Readonly<Record<string, [settings: string, faults: string[], atS: number]>> = {
  redis72Restart: ['server redis-7.2', ['3 kill A', '11 restart A'], 16],
  redis74Partition: ['server redis-7.4', ['3 isolate A', '9 heal', '11 pause B'], 16],
  valkey81Failovers: ['server valkey-8.1', ['3 pause A', '9 resume A', '11 kill B'], 16],
  redis72ToValkey81: [
    'server redis-7.2, supervisor kubernetes',
    ['3 rolling upgrade to valkey-8.1 with failover', '20 pause rollout', '30 isolate B'],
    40,
  ],
};

for (const [name, [settings, faults, atS]] of Object.entries(RUNS))
  test(name, async ({ page }) => {
    await openWith(page, settings, faults, atS);
    await keepLink(page, name);
  });

/** These lessons use the fields that the latest release added. */
const LESSON_NAMES = ['grow', 'tickets'];

/** The page has no editor, so these files come from the working tree, which must be the release. */
test('lessonFiles', () => {
  const manual = readFileSync(join(checkoutOfRelease(), 'docs/reference/lesson-files.md'), 'utf8');
  const builtIn = LESSONS.filter(({ name }) => LESSON_NAMES.includes(name));
  const files = [
    /```json\n(.*?)```/s.exec(manual)?.[1] ?? '',
    ...builtIn.map((lesson) => JSON.stringify({ version: 2, ...lesson })),
  ];
  keep(
    'lessons.json',
    files.map((text) => ({ contentId: contentIdOf(lessonIn(text)), file: JSON.parse(text) })),
  );
  keep(
    'exerciseIds.json',
    Object.fromEntries(EXERCISES.map((one) => [one.name, contentIdOf(one)])),
  );
});

/** Lists every page, and every heading and figure of the guide. */
test('addresses', () => {
  const site = join(checkoutOfRelease(), 'dist');
  const pages = readdirSync(site, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.html'))
    .toSorted();
  const addresses = pages.flatMap((path) => {
    const html = path.startsWith('guide/') ? readFileSync(join(site, path), 'utf8') : '';
    const anchors = [...html.matchAll(/<(?:h[23]|figure)\b[^>]* id="([^"]+)"/g)];
    return [path, ...anchors.map(([, id]) => `${path}#${id}`)];
  });
  keep('addresses.txt', `${addresses.join('\n')}\n`);
});
