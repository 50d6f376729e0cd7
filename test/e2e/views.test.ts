/**
 * Opens every panel, inspector tab, dialog and full page, and checks what it says about a known run.
 * Views share a page load where they can, to keep the gate short. The lessons, the challenges and the
 * site have their own files in the gate.
 */
import { expect, type Page } from '@playwright/test';
import { builtInQuestion } from '../../src/analysis/runs/experiments/builtInQuestions.ts';
import { writeQuestionLink } from '../../src/model/formats/questions/questionLink.ts';
import { DEFAULT_RUN } from '../support/defaultRun.ts';
import { SLOTS } from '../../src/content/lessons/cluster/slots.ts';
import { LEARN_START } from '../published/publishedSite.ts';
import { test, WITH_CONSOLE } from './fixtures.ts';
import { handInChallenge, openAssignment, pasteResult } from './homeworkOpeners.ts';
import { writeLegacyZip } from './legacyZip.ts';
import { like, t } from './strings.ts';
import { listViews, pausedRun, testedViews, testViews } from './testViews.ts';
import * as ui from './ui.ts';

test.use({
  ...WITH_CONSOLE,
  openDocks: ['nodes', 'console'],
  reducedMotion: 'reduce',
  permissions: ['clipboard-read', 'clipboard-write'],
});

const FAILOVER = pausedRun('rate 20', ['3 B> XADD {c}orders 7-1 item tea', '5 kill A'], 12);

testViews('the tabs and side panels show a Cluster failover', FAILOVER, [
  ['overview', ui.tab('Overview'), /0–5460.*A\/1 B C.*A\/1 New master/],
  ['timeline', ui.timelineOf, /A killed.*Writes resume, \+3\.97 s.*Detection 2\.02 s/],
  [
    'shards',
    (page) => ui.nodeListOf(page),
    /A was master killed A\/1 master.*B\/1 replica in sync/,
  ],
  [
    'inspector',
    async (page) => {
      await ui.clickNode(page, 'B');
      return ui.sidePanelOf(page);
    },
    'B master',
  ],
  [
    'inspector/overview',
    ui.tab('Summary'),
    /Address 10\.0\.0\.2:7001.*Slots 5462.*0 PFAIL, 1 FAIL/,
  ],
  ['inspector/keys', ui.inspectorLink(/^browse$/), /key:\d+\s+string/],
  ['inspector/streams', ui.inspectorLink(/stream/i), /Entries 1 .*7-1 item tea/],
  ['inspector/beliefs', ui.tab('Cluster view'), '10.0.0.1:7000@17000 master,fail'],
  [
    'inspector/replication',
    ui.tab('Sync'),
    'connected_slaves 1 slave0 ip=10.0.0.5,port=7004,state=online',
  ],
  ['inspector/info', ui.tab('INFO'), /redis_mode:cluster.*tcp_port:7001/],
  ['inspector/config', ui.tab('Config'), /cluster-node-timeout 2000.*acl-pubsub-default/],
  ['inspector/log', ui.tab('Log'), 'Replica 10.0.0.5:7004 asks for synchronization'],
  ['slots', ui.tab('Slots'), 'A/1 5461 0-5460'],
  [
    'replication',
    ui.tab('Lag'),
    /A\/1 has no replica.*B Master offset (\d+) Backlog.*B\/1 is here B\/1 Replica of B in sync offset \1/,
  ],
  ['gossip', ui.tab('Gossip'), /What B knows.* A .*FAIL/],
  ['clients', ui.tab('Clients'), /A served.*\+OK 81 .*errors 396 /],
  ['messages', ui.tab('Messages'), /kill A.*PFAIL A.*election, epoch 7.*promoted/],
  [
    'disk',
    ui.tab('Persistence'),
    /Where are B’s writes.*Disk All 29 writes not yet.*After a crash nothing/,
  ],
  [
    'console',
    async (page) => {
      await ui.endpointField(page).selectOption({ index: 2 });
      await ui.type(page, 'CLUSTER KEYSLOT user:1');
      return ui.replies(page);
    },
    /\(integer\) 10778/,
  ],
]);

testViews('the dialogs describe the open run', FAILOVER, [
  [
    'Palette',
    async (page) => {
      await ui.search(page, 'B/1');
      return ui.dialogOf(page);
    },
    /^Search .*Select B\/1/,
  ],
  [
    'PartitionDialog',
    ui.dialog(t('faults.partitionNetwork')),
    /A A\/1 B B\/1 C C\/1.*No network fault is active/,
  ],
  ['UpgradeDialog', ui.dialog(`${t('faults.upgrade')}…`), 'Start rolling upgrade to Redis 8.8'],
  ['SetupDialog', ui.dialog(t('topbar.custom')), /cluster-node-timeout.*seed 42.*6 nodes/],
  ['Legend', ui.openLegend, /Select a square to rewind to its write/],
  ['ShareDialog', ui.dialog(t('topbar.share')), /2 actions, \d+ characters/],
  ['LearnPage', ui.dialog(t('topbar.place_learn')), LEARN_START],
  ['SavedRunsDialog', ui.dialog(`${t('topbar.savedRuns')}…`), 'currently open'],
  [
    'HelpDialog',
    ui.dialog(t('topbar.help')),
    /simulates Redis 7\.0\.15.*Each node knows only what it has learned/,
  ],
  [
    'FidelityDialog',
    ui.dialogOfButton(t('accuracy.title')),
    /[1-9]\d+ real runs of \d+ experiments.*Matching: [1-9]\d+/,
  ],
  [
    'ComparePage',
    ui.dialog(t('topbar.compare')),
    /With Valkey 9\.1.*the longest outage is 803 ms shorter/,
  ],
  ['AssignmentForm', ui.dialog(t('homework.make')), SLOTS.title.en],
  ['AssignmentPage', openAssignment, `${SLOTS.title.en} Lesson Not started`],
]);

testViews(
  'the headline and the diagnosis state the simulated consequence of each remedy',
  pausedRun('mode replication; rate 20', ['5 kill A'], 9),
  [
    [
      'headline button',
      (page) => ui.headlineActionsOf(page),
      /Promote A\/1.*restores service in 3\.3 ms/i,
    ],
    [
      'diagnosis',
      async (page) => {
        await ui.chooseHeadlineAction(page, 'Why?');
        return ui.diagnosisOf(page);
      },
      /A was killed.*Promote A\/1.*No writes are lost.*Restart A.*loses 49 acknowledged writes/,
    ],
  ],
);

testViews(
  'the changes that would have helped have a price',
  pausedRun('mode sentinel; rate 20', ['6 cut A from all', '12 heal'], 30),
  [
    [
      'helped',
      async (page) => {
        await ui.chooseHeadlineAction(page, t('helped.tab'));
        return ui.helpedListOf(page);
      },
      /As it ran.*Price:/,
    ],
  ],
);

testViews(
  'a restart that can lose data asks first if the cluster is too large to test it @costly',
  pausedRun('masters 101; rate 5', ['1 kill A/1', '2 kill A'], 8),
  [
    [
      'RemedyButton',
      async (page) => {
        await ui.chooseHeadlineAction(page, 'Restart');
        return ui.dialogOf(page);
      },
      t('diagnosis.untested'),
    ],
  ],
);

testViews(
  'the views of a Sentinel deployment show its new master',
  pausedRun('mode sentinel; replicas 1; rate 5', ['5 kill A'], 20),
  [
    [
      'sentinels',
      ui.tab('Sentinels'),
      /A\/1 replaced A.*A\/1 was promoted.*A not eligible: down.*\+switch-master/,
    ],
    [
      'safety',
      async (page) => {
        await ui.command(page, 'Resilience check');
        return ui.testPageOf(page);
      },
      /A Sentinel is killed.*A\/1 is a single point of failure/,
    ],
    ['TestPage', ui.testPageOf, /A Sentinel is killed/],
    ['FurtherTests', ui.dialogOfButton(t('test.ci')), /slotscope/],
    [
      'TestBar',
      async (page) => {
        await page.keyboard.press('Escape');
        await ui.testedDeploymentButton(ui.testPageOf(page)).click();
        await ui.pasteItem(page).click();
        return page.getByRole('dialog', { name: t('test.pasteTitle') });
      },
      t('test.pasteSubmit'),
    ],
  ],
);

testViews(
  'a master that is newer than its replica gets advice @costly',
  pausedRun(
    'mode replication; replicas 1; rate 5; appendonly yes',
    ['7 kill A', '8 restart A as redis-8.8'],
    18,
  ),
  [
    [
      'VersionAdvice',
      async (page) => {
        await ui.chooseHeadlineAction(page, t('headline.advice'));
        return ui.dialogOf(page);
      },
      /A\/1 is empty.*Restart A\/1 as Redis 8\.8/,
    ],
  ],
);

testViews('a large cluster is searched @costly', pausedRun('masters 31; rate 5', [], 1), [
  [
    'NodeSearch',
    async (page) => {
      await page.locator('[aria-haspopup="dialog"]', { hasText: /:\d{4}/ }).click();
      await ui.dialogOf(page).getByRole('combobox').fill('C/1');
      return ui.dialogOf(page);
    },
    /^Endpoint C\/1 10\.0\.0\.34:7033/,
  ],
]);

const QUESTION = {
  question: 1,
  given: 'sites 2; rate 60',
  choices: ['', 'WAIT 1 500'],
  cases: [{ faults: ['0 cut A from all', '6 heal'], figures: ['lost'] }],
  seeds: 2,
  must: [{ figure: 'lost', atMost: 0 }],
};

testViews(
  'Many runs answers a question',
  (page) => ui.openPage(page, `ask.${Buffer.from(JSON.stringify(QUESTION)).toString('base64url')}`),
  [
    [
      'RunsPage',
      (page) => ui.dialogOf(page),
      like('runs.holds', { choices: 'WAIT 1 500', runs: 2 }),
    ],
  ],
);

const PLOTTED = {
  question: 1,
  settings: 'clients 1; rate 2',
  factors: [{ setting: 'replicas', values: [0, 1] }],
  cases: [{ faults: ['0 kill A'] }],
  seeds: 1,
};

testViews(
  'Many runs plots a factor, and lists its runs @costly',
  (page) => ui.openPage(page, `ask.${Buffer.from(JSON.stringify(PLOTTED)).toString('base64url')}`),
  [
    ['RunsPage', (page) => ui.dialogOf(page), t('runs.phasesTitle')],
    [
      'RunsTable',
      async (page) => {
        await page.getByRole('button', { name: t('runs.runsTable') }).click();
        return page.getByRole('dialog', { name: t('runs.runsTable') });
      },
      /0 no recovery Seed 1 .* 1 [\d.]+ s Seed 1 outage of/,
    ],
  ],
);

testViews(
  'a challenge warns before it reveals its diagnosis @costly',
  (page) => ui.openPage(page, 'master-stays-down'),
  [
    [
      'LeaveButton',
      ui.dialogOfButton(/^Back$/),
      'Leaving shows the diagnosis, which counts as using every hint',
    ],
  ],
);

testViews(
  'a lab warns before it starts again @costly',
  async (page) => {
    await page.goto('./#replication-lab');
    await expect(ui.terminalOf(page).getByRole('textbox')).toBeFocused();
    await ui.enter(ui.terminalOf(page), 'mkdir data');
  },
  [['LabButtons', ui.dialogOfButton(t('challenge.restart')), 'files and commands are discarded']],
);

testViews(
  'a solved challenge reaches the class table',
  (page) => ui.openPage(page, 'stop-the-cluster'),
  [
    ['HandInButton', handInChallenge, /Ada.*Solved: 1 of 1/],
    ['ClassPage', pasteResult, 'Ada Solved within the target 2 actions'],
  ],
);

testViews(
  'the views that change a deployment describe it',
  pausedRun('rate 20', ['4 add replica of A'], 8),
  [
    [
      'CommandsDialog',
      ui.dialogOfButton('All commands'),
      /Adding replica A\/2 took.*CLUSTER REPLICATE/,
    ],
    [
      'settings',
      async (page) => {
        await page.keyboard.press('Escape');
        return ui.openSettings(page);
      },
      'cluster-node-timeout',
    ],
    [
      'traffic',
      async (page) => {
        await ui.trafficButton(page).click();
        return ui.trafficOf(page);
      },
      /Server size.*20\/s/,
    ],
    [
      'GiveSlotsDialog',
      async (page) => {
        await ui.nodeOf(page, 'B').press('Enter');
        await ui.command(page, 'Give slots to B');
        return ui.dialogOf(page);
      },
      'Move 1000 slots from A to B',
    ],
  ],
);

testViews('the lesson editor’s dialogs offer a question and a change @costly', FAILOVER, [
  [
    'QuestionDialog',
    async (page) => {
      await ui.command(page, 'Make a lesson');
      await expect(page.getByLabel('Lesson editor')).toHaveAttribute('aria-busy', 'false');
      return ui.dialogOfButton('Ask a question')(page);
    },
    'Answer: A/1',
  ],
  [
    'AgainDialog',
    async (page) => {
      await page.keyboard.press('Escape');
      return ui.dialogOfButton('Again with a change…')(page);
    },
    'cluster-node-timeout',
  ],
]);

testViews(
  'an export with a password offers placeholders',
  async (page) => {
    const setup = { ...DEFAULT_RUN, config: { ...DEFAULT_RUN.config, masterauth: 'hunter2' } };
    await page.goto(`./#${writeQuestionLink(builtInQuestion('replicas', setup, []))}?draft`);
  },
  [
    [
      'useExport',
      async (page) => {
        await ui.copyLinkButton(page).click();
        return page.getByRole('dialog', { name: t('passwords.title') });
      },
      t('passwords.replaced'),
    ],
  ],
);

const dropLegacyZip: ui.Opener = async (page) => {
  const archive = test.info().outputPath('old.zip');
  await writeLegacyZip(archive, { '\xC5\xE4/compose.yaml': 'services: {}\n' });
  await ui.dropPath(page, archive);
  return ui.encodingDialogOf(page);
};
const openTest = (page: Page) => page.goto('./#test').then(() => ui.dialogOf(page).waitFor());
testViews('an archive needs an encoding', openTest, [['EncodingDialog', dropLegacyZip, /old.zip/]]);

test('this file checks every panel, inspector tab, dialog and full page', () => {
  expect([...testedViews].toSorted()).toEqual([...listViews(), 'headline button'].toSorted());
});
