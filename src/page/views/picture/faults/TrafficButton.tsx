import { DEFAULT_SETUP } from '../../../../model/formats/setup/defaultSetup.ts';
import { useT } from '../../shared/language/useT.ts';
import { setWorkload } from '../../../store/actions.ts';
import { presentWorkload } from '../../../store/presentWorkload.ts';
import { Button } from '../../../ui/Button.tsx';
import { offers, useAllows } from '../../../store/challenge/rules.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

/** Starts or stops a lab's simulated clients. It appears once the deployment can serve them. */
export function TrafficButton() {
  const session = useSession();
  const t = useT();
  const hasClients = useRun(({ summary }) => (summary?.clients.clients ?? 0) > 0);
  const isInService = useRun(({ summary }) => summary?.deployment.stage === 'inService');
  const isAllowed = offers(useAllows(), 'workload.set');
  if (!isAllowed || (!hasClients && !isInService)) return null;
  const { workload } = DEFAULT_SETUP;
  const clients = hasClients ? 0 : workload.clients;
  return (
    <Button
      look="quiet"
      onClick={() =>
        void setWorkload(session, { ...workload, ...presentWorkload(session), clients })
      }
    >
      {t(hasClients ? 'faults.stopTraffic' : 'faults.addTraffic')}
    </Button>
  );
}
