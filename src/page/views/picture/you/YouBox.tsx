import { CornerDownLeft, X } from 'lucide-react';
import { useRef, type KeyboardEvent, type SyntheticEvent } from 'react';
import { commandText } from '../../../../model/formats/lessons/readableText.ts';
import { readReply, type ReadReply } from '../../../../model/formats/lessons/readReply.ts';
import { useT, type T } from '../../shared/language/useT.ts';
import type { TypedCommand } from '../../../../model/protocol/TypedData.ts';
import { clearYouBox, EXAMPLE_WRITE, youStore } from '../../../store/you/youBox.ts';
import { lazyPart } from '../../../ui/lazy.tsx';
import styles from './YouBox.module.css';
import { showConsole } from '../../../store/console/openConsole.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { perRun } from '../../../store/session/scoped.ts';
import { useScopedStore, useSession } from '../../../store/session/context.ts';

const sender = lazyPart(() => import('../../../store/you/sendLine.ts'));

/** A narrower box, in em, uses a proportional font, and leaves out the type of an integer reply. */
const WIDE_EM = 16;

const OWN_EVENTS = {
  onPointerDown: keepFromPicture,
  onClick: keepFromPicture,
  onContextMenu: keepFromPicture,
};

interface YouBoxProps {
  /** The latest typed command at this moment of the run. */
  readonly last: TypedCommand | null;
  /** The width of the parent, in em. */
  readonly width: number;
  readonly canSend: boolean;
}

/** The user's own client in the picture. It sends a command, and shows it with its reply. */
export function YouBox({ last, width, canSend }: YouBoxProps) {
  const t = useT();
  const isWide = width >= WIDE_EM;
  if (canSend) return <CommandForm last={last} isWide={isWide} />;
  const reply = last && readReply(last);
  return (
    <div
      className={styles.box}
      data-testid="you"
      data-wide={isWide || undefined}
      data-sent
      title={describeCommand(t, last)}
    >
      <b>{t('you.name')}</b>
      <span className={styles.command} aria-hidden>
        {last && commandText(last.argv)}
      </span>
      <span className={styles.reply} data-kind={reply?.kind} aria-hidden>
        {last && shortenReply(t, reply, isWide)}
      </span>
      <span className="visually-hidden">{describeCommand(t, last)}</span>
    </div>
  );
}

function CommandForm({ last, isWide }: Pick<YouBoxProps, 'last'> & { readonly isWide: boolean }) {
  const session = useSession();
  const t = useT();
  const input = useRef<HTMLInputElement>(null);
  const { draft, hasCommand } = useScopedStore(youStore);
  const sent = hasCommand && draft === '' ? last : null;
  const reply = sent && readReply(sent);
  const short = shortenReply(t, reply, isWide);
  const description = describeCommand(t, sent);
  return (
    <form
      className={styles.box}
      data-testid="you"
      data-wide={isWide || undefined}
      data-sent={sent !== null || undefined}
      onSubmit={(event) => {
        event.preventDefault();
        if (sent === null) void send(session, draft.trim() || EXAMPLE_WRITE);
      }}
      {...OWN_EVENTS}
    >
      <input
        ref={input}
        className={styles.command}
        aria-label={t('you.command')}
        placeholder={sent === null ? EXAMPLE_WRITE : commandText(sent.argv)}
        value={draft}
        autoCapitalize="off"
        autoComplete="off"
        autoCorrect="off"
        spellCheck={false}
        enterKeyHint="send"
        onChange={({ target }) => youStore.set(session, { draft: target.value })}
        onKeyDown={(event) => onKeyDown(session, event)}
      />
      {sent === null ? (
        <button
          type="submit"
          className={styles.send}
          aria-label={t('you.send')}
          title={t('you.send')}
        >
          <CornerDownLeft size="1.1em" aria-hidden />
        </button>
      ) : (
        <button
          type="button"
          className={styles.reply}
          data-testid="you-reply"
          data-kind={reply?.kind}
          title={description}
          aria-label={t('you.open', { reply: short })}
          onClick={({ detail }) => detail < 2 && showConsole(session)}
        >
          {short}
        </button>
      )}
      {sent !== null && (
        <button
          type="button"
          className={styles.clear}
          aria-label={t('you.clear')}
          onClick={({ detail }) => {
            // The second click of a double click on Send lands here.
            if (detail < 2) clearYouBox(session);
            if (detail === 0) input.current?.focus();
          }}
        >
          <X size="1em" aria-hidden />
        </button>
      )}
      <span className="visually-hidden" aria-live="polite">
        {description}
      </span>
    </form>
  );
}

const sendingOf = perRun(() => ({ isSending: false }));

async function send(session: RunSession, line: string): Promise<void> {
  const sending = sendingOf(session);
  if (sending.isSending) return;
  sending.isSending = true;
  await sender.fetch();
  await sender.now()?.sendLine(session, line);
  sending.isSending = false;
}

/** The picture would start a gesture, change its selection or open its menu. */
function keepFromPicture(event: SyntheticEvent): void {
  event.stopPropagation();
}

function onKeyDown(session: RunSession, event: KeyboardEvent<HTMLInputElement>): void {
  if (!event.ctrlKey && !event.metaKey) keepFromPicture(event);
  // Safari ends a composition before it reports the key that confirmed it.
  const isComposing = event.nativeEvent.isComposing || event.keyCode === 229;
  if (event.key === 'Enter' && (isComposing || event.repeat)) event.preventDefault();
  if (event.key !== 'Escape' || isComposing) return;
  const { draft, hasCommand } = youStore.get(session);
  if (draft !== '') youStore.set(session, { draft: '' });
  else if (hasCommand) clearYouBox(session);
  else event.currentTarget.blur();
}

function shortenReply(t: T, reply: ReadReply | null, isWide: boolean): string {
  if (reply === null) return '…';
  if (reply.kind === 'connection') return t('you.noConnection');
  return isWide ? reply.short : reply.short.replace(/^\(integer\) /, '');
}

function describeCommand(t: T, typed: TypedCommand | null): string {
  if (typed === null) return '';
  const command = commandText(typed.argv);
  const reply = readReply(typed)?.text;
  return reply === undefined ? t('you.waiting', { command }) : t('you.replied', { command, reply });
}
