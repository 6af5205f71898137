/** Runs in pages of `parley serve DIR`: reloads when the project changes, and shows its errors. */
import type { LiveStatus } from './live.ts';
import './live-client.css';

/** An event stream per tab or frame would use up the browser's six connections to the server, so pages poll. */
const POLL_MS = 500;
const RETRY_MS = 3000;

const version = new URL(import.meta.url).search.slice(1);
const summary = Object.assign(document.createElement('summary'), { textContent: 'Errors in your files' });
const text = Object.assign(document.createElement('pre'), { role: 'alert', tabIndex: 0 });
const panel = Object.assign(document.createElement('details'), { className: 'project-errors' });
panel.append(summary, text);
// Space and the arrow keys would otherwise step through the lesson.
panel.addEventListener('keydown', (event) => event.stopPropagation());

function show(errors: string): void {
  if (errors === text.textContent) return;
  text.textContent = errors;
  panel.open = true;
  if (errors === '') panel.remove();
  else document.body.append(panel);
}

async function poll(): Promise<void> {
  const status = await fetch('./live.json')
    .then((response) => response.json() as Promise<LiveStatus>)
    .catch(() => undefined);
  if (status && status.version !== version) return location.reload();
  if (status) show(status.errors);
  setTimeout(() => void poll(), status ? POLL_MS : RETRY_MS);
}

void poll();
