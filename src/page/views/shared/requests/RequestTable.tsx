import { useEffect, useRef } from 'react';
import { bidiIsolate } from '../../../../model/base/bidiIsolate.ts';
import { formatClock } from '../../../../model/base/formatTime.ts';
import { useT } from '../language/useT.ts';
import type { RequestReport, StepReport } from '../../../../model/protocol/Application.ts';
import {
  describeMark,
  nameCaller,
} from '../../../../text/sentences/application/applicationWords.ts';
import { useNameOf } from '../../../store/nodeNames.ts';
import { useRun } from '../../../store/session/context.ts';
import styles from './Requests.module.css';

const COLUMNS = ['time', 'caller', 'line', 'command', 'result'] as const;

interface RequestTableProps {
  readonly label: string;
  readonly requests: readonly RequestReport[];
  /** The ID of the step to mark and scroll to. */
  readonly markedStep?: number | null;
}

interface Row {
  readonly request: RequestReport;
  /** Absent for a request that took no step. */
  readonly step?: StepReport;
  readonly atUs: number;
}

/** Lists the steps of an application's callers in time order. */
export function RequestTable({ label, requests, markedStep = null }: RequestTableProps) {
  const t = useT();
  const list = useRef<HTMLElement>(null);
  useEffect(() => {
    const row = list.current?.querySelector<HTMLElement>('[aria-current]');
    if (markedStep !== null && list.current && row)
      list.current.scrollTop = row.offsetTop - (list.current.clientHeight - row.offsetHeight) / 2;
  }, [markedStep]);
  const rows = requests
    .flatMap(listRows)
    .toSorted((a, b) => a.atUs - b.atUs || (a.step?.id ?? 0) - (b.step?.id ?? 0));
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it may scroll and holds no control
    <section ref={list} className={styles.requests} aria-label={label} tabIndex={0}>
      <table>
        <thead>
          <tr>
            {COLUMNS.map((name) => (
              <th key={name} scope="col">
                {t(`requests.${name}`)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <StepRow
              key={`${row.request.number} ${row.step?.id}`}
              {...row}
              isMarked={row.step?.id === markedStep}
            />
          ))}
        </tbody>
      </table>
    </section>
  );
}

function listRows(request: RequestReport): readonly Row[] {
  if (request.steps.length === 0 && request.outcome) return [{ request, atUs: request.startUs }];
  return request.steps.map((step) => ({ request, step, atUs: step.atUs }));
}

function StepRow({ request, step, atUs, isMarked }: Row & { readonly isMarked: boolean }) {
  const t = useT();
  const nameOf = useNameOf();
  const isAhead = useRun(({ summary }) => summary !== null && summary.nowUs < atUs);
  const hasInstances = useRun(({ summary }) => (summary?.application?.instances.length ?? 1) > 1);
  const { number, instance, steps, outcome, isFailed } = request;
  const showsOutcome = outcome && step === steps.at(-1) && !(isFailed && step?.isError);
  return (
    <tr data-ahead={isAhead || undefined} aria-current={isMarked || undefined}>
      <td>{formatClock(atUs)}</td>
      <td>
        {nameCaller(t, request)}{' '}
        {hasInstances && number > 0 && (
          <span title={t('application.instance', { number: instance + 1 })}>#{instance + 1}</span>
        )}
      </td>
      <td>{step?.line}</td>
      <td>
        <code>{bidiIsolate(step?.text ?? '')}</code>{' '}
        {step && step.node >= 0 && <span>{t('requests.onNode', { node: nameOf(step.node) })}</span>}
      </td>
      <td>
        {step?.reply && !(step.isError && step.mark === 'lostReply') && (
          <samp data-error={step.isError || undefined}>{bidiIsolate(step.reply)}</samp>
        )}{' '}
        {step?.mark && (
          <strong title={step.reply ?? undefined}>{describeMark(t, step.mark)} </strong>
        )}
        {step?.lastWriteOf && (
          <b>{t('application.lastWrite', { key: bidiIsolate(step.lastWriteOf) })} </b>
        )}
        {showsOutcome && (
          <span data-error={isFailed || undefined}>
            {t(isFailed ? 'requests.threw' : 'requests.returned', { text: bidiIsolate(outcome) })}
          </span>
        )}
      </td>
    </tr>
  );
}
