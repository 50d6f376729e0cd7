import { faultKindIn, isBreaking } from '../../../../analysis/runs/headline/faultKindIn.ts';
import { chooseHeadline } from '../../../../analysis/runs/headline/headline.ts';
import { useT } from '../../shared/language/useT.ts';
import { hasSlots } from '../../../../model/protocol/deployment.ts';
import { castOf } from '../../../../text/sentences/headline/Cast.ts';
import { formatHeadline } from '../../../../text/sentences/headline/headlineWords.ts';
import { Picture } from '../../picture/cards/Picture.tsx';
import styles from './Compare.module.css';
import type { ComparedSide } from './readSide.ts';
import { SessionContext, useRun, useSession } from '../../../store/session/context.ts';
import { useNodeFacts } from '../../../store/nodeFacts.ts';

/** Runs with more nodes than these need more height for their cards. */
const SMALL_NODES = 6;
const MEDIUM_NODES = 12;

/** The Overview's status headline and picture for one run at the playhead. */
export function SideState({ side }: { readonly side: ComparedSide }) {
  const { length } = side.summary.nodes;
  const isMedium = length > SMALL_NODES || !hasSlots(side.setup);
  return (
    <SessionContext value={side.host.workspace.session}>
      <Status />
      <div
        className={styles.picture}
        data-size={length > MEDIUM_NODES ? 'large' : isMedium ? 'medium' : 'small'}
      >
        <Picture />
      </div>
    </SessionContext>
  );
}

function Status() {
  const t = useT();
  const { inputs } = useSession();
  const setup = useRun((run) => run.setup);
  const summary = useRun((run) => run.summary);
  const nodes = useNodeFacts();
  if (setup === null || summary === null) return null;
  const faults = inputs.flatMap(({ atUs, input }) =>
    atUs <= summary.nowUs && isBreaking(input) ? input.type : [],
  );
  const headline = chooseHeadline({
    summary,
    nodes,
    selected: null,
    isCluster: hasSlots(setup),
    isScripted: true,
    ...faultKindIn(faults, summary),
  });
  return <p className={styles.status}>{formatHeadline(headline, castOf(summary), t)}</p>;
}
