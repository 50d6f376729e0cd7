import type { KeyboardEvent } from 'react';
import type { LargeView } from '../../../charts/large/camera.ts';
import { exceptionsOf, nextException } from '../../../charts/large/exceptions.ts';
import { findPlace } from '../../../charts/large/findPlace.ts';
import { DIRECTIONS, neighbour } from '../../../charts/hitTest.ts';
import { useT, type T } from '../../shared/language/useT.ts';
import { useSelection } from '../../../store/selection.ts';
import { useClusterStatus } from '../../shared/largeCluster/largeClusterNow.ts';
import { NodeButton } from './NodeButton.tsx';
import styles from './NodeButtons.module.css';
import { chooseNode } from './chooseNode.ts';
import { NodeMark, type ClusterStatus } from '../../../charts/large/ClusterStatus.ts';
import { useSession } from '../../../store/session/context.ts';

/** Maximum number of abnormal nodes that get a button. The arrow keys reach the others. */
const LISTED_MAX = 20;

/**
 * A keyboard-accessible list of buttons over the canvas, for the selected node and the nodes in the
 * worst state. Listing only these avoids rendering a thousand buttons. The whole list is one tab
 * stop.
 */
export function ExceptionButtons({ view }: { readonly view: LargeView }) {
  const session = useSession();
  const t = useT();
  const status = useClusterStatus();
  const selected = useSelection((selection) => selection.node);
  const exceptions = status === null ? [] : exceptionsOf(status);
  const current = selected ?? exceptions[0] ?? 0;

  function onKeyDown(event: KeyboardEvent): void {
    const direction = DIRECTIONS[event.key];
    if (direction === undefined) return;
    event.preventDefault();
    const step = direction === 'right' || direction === 'down' ? 1 : -1;
    const exception = event.shiftKey ? null : nextException(exceptions, current, step);
    const next = exception ?? neighbour(view.places, current, direction);
    if (next !== null) chooseNode(session, next);
  }

  // Sort the buttons by node index to keep their order stable, because a button loses the focus if
  // React moves it.
  const listed = [...new Set([current, ...exceptions.slice(0, LISTED_MAX)])].toSorted(
    (a, b) => a - b,
  );
  return (
    <ul className={styles.list} aria-label={t('large.list', { count: exceptions.length })}>
      {listed
        .flatMap((node) => findPlace(view.places, node) ?? [])
        .map((place) => (
          <NodeButton
            key={place.index}
            place={place}
            radius={view.radius}
            isCurrent={place.index === current}
            note={status === null ? '' : describeMark(t, status, place.index)}
            onKeyDown={onKeyDown}
          />
        ))}
    </ul>
  );
}

/**
 * Describes what is abnormal about a node beyond its role and state, or returns an empty string.
 */
function describeMark(t: T, { marks, cutOff }: ClusterStatus, node: number): string {
  const words = [
    cutOff[node] === 1 && t('large.cutOff'),
    marks[node] === NodeMark.stuck && t('large.look_stuck'),
    marks[node] === NodeMark.waits && t('large.waits'),
    marks[node] === NodeMark.replaced && t('large.look_replaced'),
    marks[node] === NodeMark.candidate && t('large.candidate'),
  ];
  return words.filter(Boolean).join(', ');
}
