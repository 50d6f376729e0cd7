import { createElement, type ReactNode } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { SessionContext } from '../../src/page/store/session/context.ts';
import { workspace } from './workspace.ts';

/** Renders a view of the test's open run as HTML. */
export function renderView(view: ReactNode): string {
  return renderToStaticMarkup(createElement(SessionContext, { value: workspace.session }, view));
}
