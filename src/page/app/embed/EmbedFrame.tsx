import { Play } from 'lucide-react';
import { useEffect, useRef, useState, type ReactNode } from 'react';
import { useT } from '../../views/shared/language/useT.ts';
import { requestOrNotify } from '../../store/actions.ts';
import { isLessonOpen, lessonStore } from '../../store/lesson/lesson.ts';
import { EMBEDDING } from '../../store/embedding.ts';
import { Button } from '../../ui/Button.tsx';
import { HeadlineBar } from '../../views/headline/HeadlineBar.tsx';
import { RunPicture } from '../../views/picture/cards/Picture.tsx';
import { Player } from '../../views/player/Player.tsx';
import { setTimelineExpanded, useLayout } from '../../store/layout.ts';
import { Boundary } from '../notices/Boundary.tsx';
import styles from './EmbedFrame.module.css';
import { parentOrigin, talkToParent } from './embedMessages.ts';
import { PanelPane } from '../panels/PanelPane.tsx';
import { PANELS } from '../panels/panels.ts';
import { compareStore } from '../../store/compare/compare.ts';
import { HTML_FILE } from '../../store/htmlFile.ts';
import { FileBar } from '../htmlFile/FileBar.tsx';
import type { RunSession } from '../../store/session/session.ts';
import { useSession, useWorkspace } from '../../store/session/context.ts';

/** These panel names share one timeline. `store/layout.ts` chooses the tracks for each. */
const WITH_TIMELINE: ReadonlySet<string> = new Set(['overview', 'timeline', 'phases']);

/**
 * The wrapper around a page that is embedded in an iframe. Playback starts only after a click and
 * pauses while the iframe is out of view.
 */
export function EmbedFrame({ children }: { readonly children: ReactNode }) {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const frame = useRef<HTMLDivElement>(null);
  const [hasStarted, start] = useState(HTML_FILE !== null && HTML_FILE.content.kind !== 'run');
  useEffect(
    () =>
      talkToParent(workspace, parentOrigin(location.search, document.referrer), () => start(true)),
    [workspace],
  );
  // A key or a clicker moves a lesson on without a click.
  useEffect(
    () =>
      lessonStore.subscribe(workspace, ({ state, isComing }, previous) => {
        const isShown = !isComing && !previous.isComing && previous.state !== null;
        if (isShown && state !== previous.state) start(true);
      }),
    [workspace],
  );
  useEffect(() => {
    if (!hasStarted) void requestOrNotify(workspace.session, 'transport.pause', null);
  }, [workspace, hasStarted]);
  useEffect(() => (frame.current ? pauseOutOfView(session, frame.current) : undefined), [session]);
  const onStart = (): void => {
    start(true);
    if (!isLessonOpen(lessonStore.get(workspace)))
      void requestOrNotify(session, 'transport.play', null);
  };
  return (
    <div ref={frame} className={styles.frame}>
      {children}
      {!hasStarted && (
        <div className={styles.veil} role="presentation" onClick={onStart}>
          <Button look="strong" className={styles.start}>
            <Play size={20} aria-hidden />
            {t('topbar.play')}
          </Button>
        </div>
      )}
    </div>
  );
}

function pauseOutOfView(session: RunSession, element: HTMLElement): () => void {
  const observer = new IntersectionObserver(([entry]) => {
    if (entry?.isIntersecting !== false) return;
    compareStore.setState({ isPlaying: false });
    void requestOrNotify(session, 'transport.pause', null);
  });
  observer.observe(element);
  return () => observer.disconnect();
}

/**
 * Renders a run on an embedded page: the status headline, the picture, the player and the panels that the
 * embedding page requested.
 */
export function EmbeddedRun() {
  const isExpanded = useLayout((layout) => layout.isTimelineExpanded);
  const wanted = EMBEDDING?.panels ?? [];
  const panels = PANELS.filter(({ name }) => !WITH_TIMELINE.has(name) && wanted.includes(name));
  return (
    <div className={styles.run}>
      {HTML_FILE !== null && <FileBar content={HTML_FILE.content} />}
      <Boundary>
        <HeadlineBar />
      </Boundary>
      <div className={styles.stage}>
        <Boundary>
          <RunPicture />
        </Boundary>
      </div>
      <div className={styles.timeline}>
        <Boundary>
          {wanted.some((name) => WITH_TIMELINE.has(name)) ? (
            <Player
              look={isExpanded ? 'full' : 'player'}
              onToggle={() => setTimelineExpanded(!isExpanded)}
            />
          ) : (
            <Player look="bar" />
          )}
        </Boundary>
      </div>
      {panels.map((panel) => (
        <div key={panel.name} className={styles.panel}>
          <PanelPane panel={panel} />
        </div>
      ))}
    </div>
  );
}
