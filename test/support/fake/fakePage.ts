/**
 * Runs the real page against the fake world. Start `npm run dev` and open /test/support/fake.html.
 */
import { startPage } from '../../../src/page/app/startup/startPage.tsx';
import { FakeHost } from '../fakeHost.ts';
import { workspace } from '../workspace.ts';

void startPage(workspace, () => {
  const host = new FakeHost();
  setTimeout(() => host.start(), 0);
  return host;
});
