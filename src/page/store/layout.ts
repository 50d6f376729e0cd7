/**
 * Which panels are shown. The layout components store the panel sizes themselves.
 */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { containsSecret } from '../../model/formats/containsSecret.ts';
import { FEW_NODES_MAX } from '../../model/protocol/Frame.ts';
import type { NodeIndex } from '../../model/protocol/WorldInput.ts';
import { currentPanelName } from './currentPanelName.ts';
import { EMBEDDING } from './embedding.ts';
import { forgetAll, recall, recallOneOf, recallText, remember } from './remembered.ts';
import { ACTUAL_STATE, selectNode, showViewOf, useSelection } from './selection.ts';
import type { Subject } from '../../analysis/runs/headline/showsLoad.ts';
import type { RunSession } from './session/session.ts';

export const INSPECTOR_TABS = [
  'overview',
  'keys',
  'streams',
  'beliefs',
  'replication',
  'info',
  'config',
  'log',
] as const;
export const DIALOGS = [
  'learn',
  'savedRuns',
  'setup',
  'share',
  'help',
  'legend',
  'palette',
  'partition',
  'upgrade',
  'giveSlots',
  'accuracy',
  'test',
  'runs',
  'compare',
  'assignment',
  'classTable',
] as const;
/** The dialogs that fill the window. Each has an address and an entry in the browser's history. */
export const OVERLAYS = ['learn', 'test', 'runs', 'compare', 'assignment', 'classTable'] as const;
/** The docked panels, which are initially closed. `nodes` shows one of `NODE_PANES`, and `console` is the workbench. */
const DOCKS = ['nodes', 'console'] as const;
const NODE_PANES = ['list', 'inspector', 'settings', 'traffic'] as const;
export const WORKBENCH_PARTS = ['terminal', 'application'] as const;

/** The tracks and panes that the user can add to the timeline. */
export const TRACKS = [
  'phases',
  'roles',
  'requests',
  'nodes',
  'lag',
  'fullSyncs',
  'migrations',
  'events',
  'details',
] as const;

/** The tracks that stand for each of the two panels that earlier releases had in the `lanes` dock. */
const TRACKS_OF_PANELS: Readonly<Record<string, readonly TrackName[]>> = {
  timeline: ['nodes', 'fullSyncs', 'migrations'],
  phases: ['details'],
};

export type DockName = (typeof DOCKS)[number];
export type TrackName = (typeof TRACKS)[number];
export type NodePane = (typeof NODE_PANES)[number];
export type WorkbenchPart = (typeof WORKBENCH_PARTS)[number];
export type InspectorTab = (typeof INSPECTOR_TABS)[number];

export type DialogName = (typeof DIALOGS)[number];

export interface LayoutState {
  /** Name of the centre panel. An unknown name falls back to the Overview. */
  readonly centreTab: string;
  readonly inspectorTab: InspectorTab;
  /** Name of the panel that is shown on a phone. */
  readonly sheetTab: string;
  readonly openDocks: readonly DockName[];
  /** The pane of the `nodes` dock. While no node is selected, the list replaces the inspector. */
  readonly nodePane: NodePane;
  readonly workbenchPart: WorkbenchPart;
  /** The subject that the user has chosen for the cards and the timeline. */
  readonly subject: Subject;
  /** Whether the open scenario has the property `showsKeys`. */
  readonly showsScenarioKeys: boolean;
  readonly tracks: readonly TrackName[];
  /** Whether the player shows the timeline's header, and the tracks that the user has added. */
  readonly isTimelineExpanded: boolean;

  /** Whether a mesh is on the screen, whose panel shows the selected link, or the selected node's view. */
  readonly showsMesh: boolean;
  /** Name of the panel that is shown over the right-hand panels, or null if there is none. */
  readonly cover: string | null;
  readonly dialog: DialogName | null;
  /** Whether Test has opened the dialog, so that closing it returns there. */
  readonly isFromTest: boolean;
  /** The scenario that Learn opened last, and the page of Learn that lists it. */
  readonly fromLearn: { readonly name: string; readonly home: string } | null;
  /**
   * The link that reopens the dialog, if the dialog is one of `OVERLAYS`. It is null until the
   * dialog has supplied it, and empty if the dialog's content is too long for a link.
   */
  readonly dialogLink: string | null;
  /** Whether that link contains a recognized secret. */
  readonly hasLinkSecret: boolean;
  /** The section of the setup dialog that a command has asked for, or null. */
  readonly setupSection: (typeof SETUP_SECTIONS)[number] | null;
  /** Presentation mode: the current view fills the page, with large text. */
  readonly isPresenting: boolean;
  /** Whether a challenge shows the ordinary views in place of its own main area. */
  readonly showsCharts: boolean;
  /** Whether dragging the mouse draws a network partition instead of selecting nodes. */
  readonly isDrawingPartition: boolean;
}

export const layoutStore = createStore<LayoutState>()(() => ({
  centreTab: currentPanelName(recallText('centreTab', 'overview')),
  inspectorTab: recallOneOf('inspectorTab', INSPECTOR_TABS, 'overview'),
  sheetTab: 'overview',
  ...recallTimeline(),
  ...recallDocks(),
  nodePane: recallOneOf('nodePane', NODE_PANES, 'inspector'),
  subject: 'automatic',
  showsScenarioKeys: false,
  showsMesh: false,
  cover: null,
  dialog: null,
  isFromTest: false,
  fromLearn: null,
  dialogLink: null,
  hasLinkSecret: false,
  setupSection: null,
  isPresenting: false,
  showsCharts: false,
  isDrawingPartition: false,
}));

export function useLayout<T>(select: (state: LayoutState) => T): T {
  return useStore(layoutStore, select);
}

export function showCentreTab(session: RunSession, centreTab: string): void {
  remember('centreTab', centreTab);
  const showsCharts = layoutStore.getState().showsCharts || centreTab !== 'overview';
  layoutStore.setState({ centreTab, sheetTab: centreTab, showsCharts });
  endViewIn(session, centreTab);
}

/** Opens the Overview during a challenge. */
export function showCharts(): void {
  layoutStore.setState({ showsCharts: true, centreTab: 'overview', sheetTab: 'overview' });
}

export function hideCharts(): void {
  layoutStore.setState({ showsCharts: false, sheetTab: 'overview' });
}

function recallSome<Name extends string>(key: string, names: readonly Name[]): readonly Name[] {
  const stored = recall(key);
  return names.filter((name) => Array.isArray(stored) && stored.includes(name));
}

export function tracksOfPanels(panels: readonly string[]): readonly TrackName[] {
  return Object.entries(TRACKS_OF_PANELS).flatMap(([name, tracks]) =>
    panels.includes(name) ? tracks : [],
  );
}

function recallTimeline(): Pick<LayoutState, 'tracks' | 'isTimelineExpanded'> {
  const embedded = EMBEDDING && tracksOfPanels(EMBEDDING.panels);
  if (embedded) return { tracks: embedded, isTimelineExpanded: embedded.length > 0 };
  if (recall('tracks') === null && recallSome('openDocks', ['lanes']).length > 0) {
    const tracks = tracksOfPanels(['timeline', 'phases']);
    remember('tracks', tracks);
    remember('isTimelineExpanded', true);
    return { tracks, isTimelineExpanded: true };
  }
  const tracks = recallSome('tracks', TRACKS);
  const isExpanded = recall('isTimelineExpanded') ?? tracks.length > 0;
  return { tracks, isTimelineExpanded: isExpanded === true };
}

function recallDocks(): Pick<LayoutState, 'openDocks' | 'workbenchPart'> {
  // Earlier releases had the application's editor in the side panel.
  if (recall('clientsMode') === 'application' && recall('nodePane') === 'traffic') {
    if (recallSome('openDocks', DOCKS).includes('nodes')) remember('openDocks', ['console']);
    remember('workbenchPart', 'application');
  }
  forgetAll(/^clientsMode$/);
  return {
    openDocks: recallSome('openDocks', DOCKS),
    workbenchPart: recallOneOf('workbenchPart', WORKBENCH_PARTS, 'terminal'),
  };
}

export function showTrack(track: TrackName, isShown: boolean): void {
  const { tracks: previous } = layoutStore.getState();
  const tracks = TRACKS.filter((one) => (one === track ? isShown : previous.includes(one)));
  if (EMBEDDING === null) remember('tracks', tracks);
  layoutStore.setState({ tracks });
  if (isShown) setTimelineExpanded(true);
}

export function setTimelineExpanded(isTimelineExpanded: boolean): void {
  if (EMBEDDING === null) remember('isTimelineExpanded', isTimelineExpanded);
  layoutStore.setState({ isTimelineExpanded });
}

export function showTimelineDetails(): void {
  showTrack('details', true);
  showFullTimeline();
}

/** Brings the expanded timeline into view, from any tab and on a phone. */
export function showFullTimeline(): void {
  layoutStore.setState({ isTimelineExpanded: true, sheetTab: 'timeline', showsCharts: true });
}

export function setDockOpen(dock: DockName, isOpen: boolean): void {
  const { openDocks: previous } = layoutStore.getState();
  if (previous.includes(dock) === isOpen) return;
  const change = (docks: readonly DockName[]): readonly DockName[] =>
    DOCKS.filter((one) => (one === dock ? isOpen : docks.includes(one)));
  // A workbench that a lab has opened is not stored.
  remember('openDocks', change(recallSome('openDocks', DOCKS)));
  layoutStore.setState({ openDocks: change(previous) });
}

export function openNodePanel(nodePane: NodePane): void {
  remember('nodePane', nodePane);
  layoutStore.setState({ nodePane });
  setDockOpen('nodes', true);
}

function showPane(pane: NodePane, sheetTab: string = pane): void {
  if (layoutStore.getState().isPresenting) setPresenting(false);
  layoutStore.setState({ cover: null, sheetTab });
  openNodePanel(pane);
}

export function showNodeList(): void {
  showPane('list', 'shards');
}

export function showSettings(): void {
  showPane('settings');
}

export function showTraffic(): void {
  showPane('traffic');
}

export function showWorkbench(session: RunSession, workbenchPart: WorkbenchPart): void {
  remember('workbenchPart', workbenchPart);
  layoutStore.setState({ workbenchPart });
  setDockOpen('console', true);
  showSheetTab(session, 'console');
}

/** Whether the side panel shows the clients' traffic. */
export function isTrafficOpen({ openDocks, nodePane, cover }: LayoutState): boolean {
  return (
    EMBEDDING === null && openDocks.includes('nodes') && nodePane === 'traffic' && cover === null
  );
}

export function showSheetTab(session: RunSession, sheetTab: string): void {
  if (sheetTab === 'traffic') return showTraffic();
  if (isTrafficOpen(layoutStore.getState())) setDockOpen('nodes', false);
  layoutStore.setState({ sheetTab });
  endViewIn(session, sheetTab);
}

/**
 * Shows a panel over the right-hand panels, or closes that panel if `cover` is null. On a phone, it
 * is shown as an ordinary tab instead.
 */
export function coverSide(cover: string | null): void {
  layoutStore.setState((previous) => {
    const isSheet = previous.sheetTab === previous.cover;
    const sheetTab = cover ?? (isSheet ? 'overview' : previous.sheetTab);
    return { cover, sheetTab, showsCharts: previous.showsCharts || cover !== null };
  });
}

export function showInspectorTab(inspectorTab: InspectorTab): void {
  remember('inspectorTab', inspectorTab);
  layoutStore.setState({ inspectorTab });
}

/** Shows one node's view. Only the slot map and a large picture draw it; elsewhere, the mesh selects the node. */
export function openViewOf(session: RunSession, node: NodeIndex): void {
  const { centreTab, showsMesh } = layoutStore.getState();
  if (!hasCards(session) || centreTab === 'slots' || (node === ACTUAL_STATE && !showsMesh))
    return showViewOf(session, node);
  showCentreTab(session, 'gossip');
  selectNode(session, node === ACTUAL_STATE ? null : node);
}

/** Returns the node whose view is on the screen, or `ACTUAL_STATE`. */
export function useViewedNode(): NodeIndex {
  const showsMesh = useLayout((layout) => layout.showsMesh);
  return useSelection(({ node, seenBy }) => (showsMesh ? (node ?? ACTUAL_STATE) : seenBy));
}

/** The cards and the mesh show only the actual state. */
function endViewIn(session: RunSession, tab: string): void {
  if ((tab === 'overview' || tab === 'gossip') && hasCards(session))
    showViewOf(session, ACTUAL_STATE);
}

/** @returns a function to call when the mesh leaves the screen */
export function announceMesh(): () => void {
  layoutStore.setState({ showsMesh: true });
  return () => layoutStore.setState({ showsMesh: false });
}

function hasCards(session: RunSession): boolean {
  return (session.state.summary?.nodes.length ?? 0) <= FEW_NODES_MAX;
}

/** A presentation always begins with the timeline collapsed. */
export function setPresenting(isPresenting: boolean): void {
  const isTimelineExpanded = !isPresenting && recallTimeline().isTimelineExpanded;
  layoutStore.setState({ isPresenting, isTimelineExpanded });
}

export const NO_LINK = { dialogLink: null, hasLinkSecret: false };

/** The address of the gallery of experiments. */
export const GALLERY_LINK = 'experiments';

export function isGalleryOpen({ dialog, dialogLink }: LayoutState): boolean {
  return dialog === 'runs' && dialogLink === GALLERY_LINK;
}

export function openDialog(dialog: DialogName | null): void {
  const previous = layoutStore.getState().dialog;
  if (dialog === previous && !isGalleryOpen(layoutStore.getState())) return;

  const isFromTest = previous === 'test' && (dialog === 'runs' || dialog === 'compare');
  layoutStore.setState({ dialog, isFromTest, ...NO_LINK, setupSection: null });
}

/** Closes Compare or Many runs,and shows the page that has opened it. */
export function leaveDialog(): void {
  openDialog(layoutStore.getState().isFromTest ? 'test' : null);
}

export const SETUP_SECTIONS = ['config', 'restarts', 'network', 'workload'] as const;

export function openSetupAt(setupSection: LayoutState['setupSection']): void {
  layoutStore.setState({ dialog: 'setup', ...NO_LINK, setupSection });
}

/** @param contents the data that the link encodes, which is searched for secrets */
export function setDialogLink(
  dialog: (typeof OVERLAYS)[number],
  link: string | null,
  contents: unknown,
): void {
  if (dialog === layoutStore.getState().dialog)
    layoutStore.setState({
      dialogLink: link ?? '',
      hasLinkSecret: link !== null && containsSecret(contents),
    });
}

/**
 * Whether Learn and the *New* menu are available. They are unavailable on an embedded page
 * and while the page is attached to a bridge server's simulation.
 */
export function canOpenStart(session: RunSession): boolean {
  return EMBEDDING === null && !session.state.isLive;
}

export function setDrawingPartition(isDrawingPartition: boolean): void {
  layoutStore.setState({ isDrawingPartition });
}
