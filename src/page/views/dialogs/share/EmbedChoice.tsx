import { useState, type ReactNode } from 'react';
import { Button } from '../../../ui/Button.tsx';
import { useT } from '../../shared/language/useT.ts';
import { LinkLimits } from './LinkLimits.tsx';
import styles from './ShareDialog.module.css';

interface EmbedChoiceProps {
  readonly figure: ReactNode;
  readonly playground: ReactNode;
  readonly onFile: () => void;
}

/** A figure is the usual way to embed. The whole playground is offered below it. */
export function EmbedChoice({ figure, playground, onFile }: EmbedChoiceProps): ReactNode {
  const t = useT();
  const [isWhole, setIsWhole] = useState(false);
  return (
    <>
      {isWhole ? playground : figure}
      {!isWhole && <LinkLimits onFile={onFile} />}
      <p className={styles.other}>
        <Button look="quiet" onClick={() => setIsWhole(!isWhole)}>
          {t(isWhole ? 'share.embedFigure' : 'share.embedWhole')}
        </Button>
      </p>
    </>
  );
}
