import { choosePlot } from '../../../analysis/runs/experiments/factors/choosePlot.ts';
import { nameFactor } from '../../../text/sentences/manyRuns/describeFactors.ts';
import { openDialog } from '../../store/layout.ts';
import { isViewingRun, plotOpenRun } from '../../store/manyRuns/manyRuns.ts';
import { useManyRuns } from '../../store/manyRuns/manyRunsStore.ts';
import { useT } from '../shared/language/useT.ts';
import { Action } from './Action.ts';
import { useRun, useSession, useWorkspace } from '../../store/session/context.ts';

/** Offers to plot a failover or a loss, or to return to the results from which the run was opened. */
export function PlotActions() {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const experiment = useManyRuns((state) => state);
  const isOpened = useRun(({ visitId }) => visitId === experiment.openedVisit);
  const isViewing = useRun((run) => isViewingRun(workspace, run, experiment));
  const metric = useRun(({ summary }) => summary && choosePlot(summary, session.inputs)?.metric);
  const setting = useRun(({ summary }) => summary && choosePlot(summary, session.inputs)?.setting);
  if (isOpened)
    return (
      <Action
        rank={isViewing ? 'main' : 'extra'}
        label={t('runs.backToRuns')}
        onSelect={() => openDialog('runs')}
      />
    );
  if (!metric || !setting) return null;
  return (
    <Action
      rank="extra"
      label={t(`runs.plotOffer_${metric}`, { factor: nameFactor(t, setting) })}
      onSelect={() => plotOpenRun(workspace, { metric, setting })}
    />
  );
}
