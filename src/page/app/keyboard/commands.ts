/** All commands of the command palette. Their keys are bound in shortcuts.ts. */
import { failoversOf } from '../../../model/protocol/failover/episodeSources.ts';
import { isLargeCluster } from '../../charts/large/isLargeCluster.ts';
import type { T } from '../../views/shared/language/useT.ts';
import { isRemoved } from '../../../model/protocol/deployment.ts';
import { behaviourOf } from '../../store/behaviourOf.ts';
import { allowedNow, hidesCause, offers } from '../../store/challenge/rules.ts';
import { setSpeed, togglePlaying } from '../../store/actions.ts';
import type { FaultAction } from '../../../model/protocol/faults/faults.table.ts';
import type { NodeSummary } from '../../../model/protocol/Summary.ts';
import { chooseRunFile } from '../../files/openJson.ts';
import { saveWorkFile } from '../../files/workFile.ts';
import {
  offersUpgrade,
  FAULT_ACTIONS,
  FAULT_ACTION_SPECS,
  isAllowedIn,
  needsSelection,
} from '../../store/faultActions.ts';
import {
  canOpenStart,
  layoutStore,
  openViewOf,
  openDialog,
  openSetupAt,
  SETUP_SECTIONS,
  setDrawingPartition,
  setPresenting,
  showCentreTab,
} from '../../store/layout.ts';
import { openLearn, QUESTIONS_PAGE } from '../../store/learn.ts';
import { challengeOf, lessonStore } from '../../store/lesson/lesson.ts';
import { loadEditor } from '../../store/lessonEditor/loadEditor.ts';
import { openAssignmentForm, openClassTable } from '../../store/homework/openHomework.ts';
import { hasAssignment, openOwnAssignment } from '../../store/homework/ownAssignment.ts';
import { planFault, runFault } from '../../store/runFault.ts';
import { SITE_ACTIONS, sitesOfRun } from '../../store/sites.ts';
import { isClusterRun } from '../../store/run.ts';
import { momentsStore } from '../../store/time/moments.ts';
import { offersMoments } from '../../store/time/offersMoments.ts';
import { beforeLastFaultUs, pauseAt, stepMomentOrNotify } from '../../store/time/stepMoments.ts';
import { selectNode, selectionStore } from '../../store/selection.ts';
import { saveRunFile } from '../../files/sharedRuns.ts';
import { isArmed, setSlowing, slowMotionStore } from '../../store/time/slowMotion.ts';
import { STEP_KEYS, STEP_UNITS, step, stepBy } from '../../store/time/step.ts';
import { setLanguage, setTheme, settingsStore, THEMES } from '../../store/settings.ts';
import type { CommandRow as Command } from '../../ui/CommandBox.tsx';
import { operationCommands } from '../../views/picture/build/nodeOperations.ts';
import { CENTRE_PANELS, PANELS } from '../panels/panels.ts';
import { isShown } from '../panels/shownPanels.ts';
import { SPEEDS } from '../../views/player/speedScale.ts';
import { replayFailover } from '../../store/time/replayFailover.ts';
import { switchServer } from '../../store/switchServer.ts';
import { SERVER_LABELS, SERVER_NAMES } from '../../../model/protocol/servers/serverNames.ts';
import { compareOpenRun } from '../../store/compare/compareOpenRun.ts';
import { undoCommands } from '../../views/shared/undo/undoCommands.ts';
import type { Workspace } from '../../store/session/session.ts';

export function commands(workspace: Workspace, t: T): readonly Command[] {
  return [
    ...runCommands(workspace, t),
    ...faultCommands(workspace, t),
    ...nodeCommands(workspace, t),
    ...pageCommands(workspace, t),
    ...undoCommands(workspace, t),
  ];
}

function runCommands(workspace: Workspace, t: T): readonly Command[] {
  const { transport, isLive } = workspace.session.state;
  return [
    {
      name: t(transport.playing ? 'topbar.pause' : 'topbar.play'),
      keys: 'Space',
      run: () => togglePlaying(workspace.session),
    },
    ...STEP_UNITS.map((unit) => ({
      name: `${t('topbar.step')}: ${t(`topbar.by_${unit}`)}`,
      keys: STEP_KEYS[unit],
      run: () => stepBy(workspace.session, unit),
    })),
    ...replayCommands(workspace, t),
    ...(offersMoments(workspace.session) ? momentCommands(workspace, t) : []),
    {
      name: t('topbar.slowDown'),
      run: () => setSlowing(workspace, !isArmed(slowMotionStore.get(workspace))),
    },
    { name: t('topbar.stepBack'), keys: ',', run: () => step(workspace.session, true) },
    ...SPEEDS.map((speed) => ({
      name: `${t('topbar.speed')}: ${speed === 0 ? t('topbar.speedMax') : `${speed}×`}`,
      run: () => setSpeed(workspace.session, speed),
    })),
    ...(isLive || allowedNow(workspace) !== undefined ? [] : SERVER_NAMES).map((server) => ({
      name: t('topbar.serverNamed', { name: SERVER_LABELS[server] }),
      run: () => void switchServer(workspace, server),
    })),
  ];
}

function momentCommands(workspace: Workspace, t: T): readonly Command[] {
  const faultUs = beforeLastFaultUs(momentsStore.get(workspace.session).moments);
  const commandFor = (name: string, run: () => Promise<void>): Command => ({
    name: `${t('topbar.runUntil')}: ${name}`,
    run: () => void run(),
  });
  return [
    commandFor(t('topbar.nextMoment'), () => stepMomentOrNotify(workspace.session, false)),
    commandFor(t('topbar.previousMoment'), () => stepMomentOrNotify(workspace.session, true)),
    ...(faultUs === null
      ? []
      : [commandFor(t('topbar.beforeFault'), () => pauseAt(workspace.session, faultUs))]),
  ];
}

function replayCommands(workspace: Workspace, t: T): readonly Command[] {
  const { summary, isLive } = workspace.session.state;
  const last = failoversOf(summary).findLast(({ outcome }) => outcome === 'won');
  return last && !isLive
    ? [{ name: t('headline.replay'), run: () => void replayFailover(workspace, last) }]
    : [];
}

function faultCommands(workspace: Workspace, t: T): readonly Command[] {
  const allows = allowedNow(workspace);
  const context = { allows, accepts: behaviourOf(workspace.session.state.setup).accepts };
  const isOffered = (action: FaultAction): boolean => isAllowedIn(action, context);
  return [
    ...FAULT_ACTIONS.filter(isOffered).map((action) => {
      const plan = planFault(workspace.session, action);
      const label = t(`fault.name_${action}`);
      // A command names its target node, because "Pause" alone could mean pausing the simulation.
      const target = needsSelection(action) ? selectionName(workspace, t) : undefined;
      return {
        name: target === undefined ? label : `${label}: ${target}`,
        keys: FAULT_ACTION_SPECS[action].keys,
        whyNot: plan.canAct ? null : t(`notices.whyNot_${plan.whyNot}`),
        run: () => void runFault(workspace.session, action),
      };
    }),
    ...sitesOfRun(workspace.session).flatMap(({ number: site, nodes }) =>
      SITE_ACTIONS.filter(isOffered).map((action) => ({
        name: t(`runs.siteAction_${action}`, { site }),
        run: () => void runFault(workspace.session, action, nodes),
      })),
    ),
    ...operationCommands(workspace.session, t),
    ...(offers(allows, 'link.cut')
      ? [
          { name: t('faults.wall'), keys: 'D', run: () => setDrawingPartition(true) },
          { name: `${t('faults.partitionNetwork')}…`, run: () => openDialog('partition') },
        ]
      : []),
    ...(offersUpgrade(context)
      ? [{ name: `${t('faults.upgrade')}…`, run: () => openDialog('upgrade') }]
      : []),
  ];
}

/** Returns a label for the selected nodes, which are the target of a fault command. */
function selectionName(workspace: Workspace, t: T): string {
  const { group } = selectionStore.get(workspace.session);
  const [first = -1] = group;
  if (group.length === 0) return '…';
  const only = workspace.session.state.summary?.nodes[first]?.name;
  return group.length === 1 && only !== undefined
    ? only
    : t('faults.onMany', { count: group.length });
}

function nodeCommands(workspace: Workspace, t: T): readonly Command[] {
  const cards = workspace.session.state.summary?.nodes.filter((node) => !isRemoved(node)) ?? [];
  const isOneOfMany = isLargeCluster(cards.length);
  const select = (card: NodeSummary): Command => ({
    name: t('help.paletteSelect', { name: card.name }),
    isOneOfMany,
    run: () => selectNode(workspace.session, card.index),
  });
  const look = (card: NodeSummary): Command => ({
    name: `${t('app.seenBy')} ${card.name}`,
    isOneOfMany,
    run: () => openViewOf(workspace.session, card.index),
  });
  const hasBeliefs = isClusterRun(workspace.session.state);
  return cards.flatMap((card) => (hasBeliefs ? [select(card), look(card)] : [select(card)]));
}

function editorCommands(workspace: Workspace, t: T): readonly Command[] {
  const open = lessonStore.get(workspace);
  if (challengeOf(open) !== undefined) return [];
  const make = {
    name: t('lessonEditor.make'),
    keywords: t('lessonEditor.keywords'),
    run: () => loadEditor((editor) => editor.makeLesson(workspace)),
  };
  const lesson = open.state?.lesson;
  if (lesson === undefined) return [make];
  const run = (): void => loadEditor((editor) => editor.editLesson(workspace, lesson));
  return [make, { name: t('lessonEditor.editCopy'), run }];
}

function homeworkCommands(t: T): readonly Command[] {
  return [
    ...(hasAssignment() ? [{ name: t('homework.mine'), run: openOwnAssignment }] : []),
    { name: t('homework.make'), run: () => openAssignmentForm() },
    { name: t('homework.classTable'), run: openClassTable },
  ];
}

function setupCommands(t: T): readonly Command[] {
  return [
    { name: t('topbar.custom'), run: () => openDialog('setup') },
    ...SETUP_SECTIONS.map((section) => ({
      name: t(`help.paletteSetup_${section}`),
      run: () => openSetupAt(section),
    })),
  ];
}

function whatIfCommands(workspace: Workspace, t: T): readonly Command[] {
  const tests = (['topbar.place_test', 'safety.ask', 'test.import'] as const).map((key) => ({
    name: t(key),
    run: () => openDialog('test'),
  }));
  if (!behaviourOf(workspace.session.state.setup).canVarySetup) return tests;
  return [
    ...tests,
    {
      name: t('runs.title'),
      keywords: t('topbar.place_runs'),
      whyNot: workspace.session.state.isLive ? t('live.noOpen') : null,
      run: () => openDialog('runs'),
    },
    {
      name: t('topbar.compare'),
      whyNot: workspace.session.state.isLive ? t('topbar.compareLive') : null,
      run: () => compareOpenRun(workspace.session),
    },
  ];
}

function pageCommands(workspace: Workspace, t: T): readonly Command[] {
  const { language } = settingsStore.getState();
  return [
    ...CENTRE_PANELS.filter(({ panel }) => isShown(workspace.session, panel)).map(
      ({ panel, key }) => ({
        name: t('help.paletteShow', { name: t(`${panel.name}.tab`) }),
        keys: key,
        run: () => showCentreTab(workspace.session, panel.name),
      }),
    ),
    ...PANELS.filter(
      ({ place }) => place.at !== 'cover' || !hidesCause(lessonStore.get(workspace)),
    ).flatMap((panel) => panel.commands?.(t, workspace.session) ?? []),
    {
      name: t(layoutStore.getState().isPresenting ? 'topbar.presentEnd' : 'topbar.present'),
      keys: 'Z',
      run: () => setPresenting(!layoutStore.getState().isPresenting),
    },
    ...(canOpenStart(workspace.session)
      ? [
          { name: t('topbar.place_learn'), keys: 'G', run: () => openLearn(QUESTIONS_PAGE) },
          { name: `${t('topbar.savedRuns')}…`, run: () => openDialog('savedRuns') },
          ...editorCommands(workspace, t),
          ...homeworkCommands(t),
        ]
      : []),
    ...(allowedNow(workspace) === undefined ? setupCommands(t) : []),
    ...(hidesCause(lessonStore.get(workspace)) ? [] : whatIfCommands(workspace, t)),
    { name: t('topbar.share'), run: () => openDialog('share') },
    { name: t('topbar.openFile'), run: () => chooseRunFile(workspace) },
    { name: t('topbar.saveFile'), run: () => void saveRunFile(workspace) },
    { name: t('app.saveWork'), run: saveWorkFile },
    { name: t('legend.title'), run: () => openDialog('legend') },
    { name: t('topbar.help'), keys: '?', run: () => openDialog('help') },
    {
      name: t('topbar.language'),
      run: () => setLanguage(language === 'en' ? 'zh-CN' : 'en'),
    },
    ...THEMES.map((theme) => ({
      name: `${t('topbar.theme')}: ${t(`topbar.theme_${theme}`)}`,
      run: () => setTheme(theme),
    })),
  ];
}
