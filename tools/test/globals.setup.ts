/** Vitest restores globals only before a test, so a file's last stubs would still be there while the next file is imported. */
import { vi } from 'vitest';

vi.unstubAllGlobals();
