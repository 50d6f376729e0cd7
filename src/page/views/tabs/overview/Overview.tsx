import { lazyComponent } from '../../../ui/lazy.tsx';
import { RunPicture } from '../../picture/cards/Picture.tsx';
import { useRun } from '../../../store/session/context.ts';
import styles from './Overview.module.css';

const OperationBar = lazyComponent(() =>
  import('../../operations/OperationBar.tsx').then((part) => part.OperationBar),
);
const ViolationList = lazyComponent(() =>
  import('../../shared/requests/ViolationList.tsx').then((part) => part.ViolationList),
);

/** The default view: the picture, with the application's violations and the running operation below it. */
export function Overview() {
  const hasOperations = useRun(({ summary }) => summary?.operations !== undefined);
  const hasApplication = useRun(({ summary }) => summary?.application !== undefined);
  return (
    <div className={styles.overview}>
      <div className={styles.picture}>
        <RunPicture />
      </div>
      {hasApplication && <ViolationList />}
      {hasOperations && <OperationBar />}
    </div>
  );
}
