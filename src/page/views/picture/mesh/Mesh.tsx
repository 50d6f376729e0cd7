import { useEffect, useMemo, useRef, useSyncExternalStore, type ReactNode } from 'react';
import { useT } from '../../shared/language/useT.ts';
import { useRoom } from '../cards/useRoom.ts';
import styles from './Mesh.module.css';
import { MeshDrawing, type MeshDrawingProps } from './MeshDrawing.tsx';
import { MeshLegend } from './MeshLegend.tsx';
import type { MeshModel } from './MeshModel.ts';
import { MeshSampler } from './MeshSampler.ts';
import { countUndrawnCuts } from './arrangeMesh.ts';
import { TONES } from './describeNews.ts';
import { ALL_LINKS_MAX } from '../../../charts/mesh/layoutMesh.ts';
import { useSession } from '../../../store/session/context.ts';

interface MeshProps extends Pick<MeshDrawingProps, 'selection' | 'handlers'> {
  /** Buttons at the end of the legend. */
  readonly controls?: ReactNode;
  readonly onModel?: (model: MeshModel | null) => void;
}

/** The nodes, their links and their messages, above the legend. It fills its parent, and follows its run. */
export function Mesh({ selection, handlers, controls, onModel }: MeshProps): ReactNode {
  const session = useSession();
  const t = useT();
  const frame = useRef<HTMLDivElement>(null);
  const room = useRoom(frame);
  const sampler = useMemo(() => new MeshSampler(session), [session]);
  const model = useSyncExternalStore(sampler.subscribe, sampler.model);
  const { messages, hiddenPerSecond, isTooFast, isLoading } = useSyncExternalStore(
    sampler.subscribe,
    sampler.traffic,
  );
  const { node = null, messageId = null } = selection ?? {};
  useEffect(() => sampler.setFocus({ node, messageId }), [sampler, node, messageId]);
  useEffect(() => sampler.start(), [sampler]);
  useEffect(() => onModel?.(model), [onModel, model]);
  const undrawnCuts = useMemo(() => (model ? countUndrawnCuts(model) : 0), [model]);
  const isHealthy =
    !model?.nodes.some(({ fault, ring }) => fault ?? ring) &&
    !messages.some(({ topic }) => topic !== null && TONES[topic] === 'failure');
  return (
    <section
      className={styles.mesh}
      aria-label={t('mesh.title')}
      aria-busy={model === null || isLoading}
      data-testid="mesh"
    >
      <div ref={frame} className={styles.frame}>
        {model && room && model.nodes.length > 0 && (
          <MeshDrawing {...{ model, messages, room, selection, handlers }} />
        )}
      </div>
      <MeshLegend
        pairs={model?.pairs ?? null}
        undrawnCuts={undrawnCuts}
        isHealthy={isHealthy}
        isRecording={isLoading && (model?.nodes.length ?? 0) > ALL_LINKS_MAX}
        {...{ hiddenPerSecond, isTooFast, controls }}
      />
    </section>
  );
}
