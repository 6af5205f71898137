/** Measures costs off the main thread: ten generals with three traitors send 3,609 messages. */
import { allProtocols } from '../../../protocols/index.ts';
import { type Counted, costOf, type Fault, isCounted, SIZES, costScenarios } from './costs.ts';

self.addEventListener('message', ({ data: fault }: MessageEvent<Fault>) => {
  void allProtocols().then((protocols) => {
    const [least, most] = SIZES;
    for (let n = least; n <= most; n++)
      for (const scenario of costScenarios.filter((each) => isCounted(each, n, fault))) {
        const { protocol } = scenario;
        self.postMessage({
          protocol,
          n,
          cost: costOf(protocols[protocol]!, scenario, n, fault),
        } satisfies Counted);
      }
  });
});
