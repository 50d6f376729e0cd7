import { createServer } from 'vite';
import { expect, onTestFinished, test } from 'vitest';
import { errorPages } from '../../../tools/vite/errorPages.mjs';

test('the development server explains where the guide and the manual are', async () => {
  const server = await createServer({
    configFile: false,
    plugins: [errorPages()],
    cacheDir: '.build/errorPages',
    optimizeDeps: { noDiscovery: true },
    server: { host: '127.0.0.1', port: 14_300, watch: null, ws: false },
  });
  onTestFinished(() => server.close());
  await server.listen();

  for (const path of ['guide', 'guide/zh/index.html', 'manual/teaching.html']) {
    const response = await fetch(`${server.resolvedUrls?.local[0]}${path}`);
    expect(await response.text()).toContain('Run npm start');
  }
});
