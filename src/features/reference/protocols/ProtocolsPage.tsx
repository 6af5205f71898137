/** The list of protocol summaries, or the summary that the address names. */
import { type ReactElement, useState } from 'react';
import { summaries } from 'virtual:summaries';
import { protocols } from '../../../protocols/index.ts';
import { Button } from '../../../views/ui/Button.tsx';
import { fetched } from '../../../views/ui/lazy.tsx';
import { ReferenceLayout } from '../ReferenceLayout.tsx';
import { ProtocolList } from './ProtocolList.tsx';
import { SummaryView } from './SummaryView.tsx';
import { summarize, withFullViewModel } from './summary.ts';

/** `name` is empty, `PROTOCOL`, or `PROTOCOL/ID` for a rule or property. */
export function ProtocolsPage({ name }: { readonly name: string }): ReactElement {
  const [id = '', item] = name.split('/');
  const [Summary] = useState(() =>
    fetched(async () => {
      const protocol = await protocols[id]!.load();
      const summary = summaries[id] ?? summarize(await withFullViewModel(protocol));
      return () => (
        <ReferenceLayout title={protocol.title} kind="Protocol summary" target={item && 'wanted'}>
          <SummaryView protocol={protocol} summary={summary} item={item}>
            <Button variant="primary" onClick={() => window.print()}>
              Print or save as PDF
            </Button>
          </SummaryView>
        </ReferenceLayout>
      );
    }),
  );
  if (Object.hasOwn(protocols, id)) return <Summary />;
  return (
    <ReferenceLayout title="Protocol summaries">
      <ProtocolList>
        {id !== '' && <p role="alert">There is no protocol called “{id.slice(0, 40)}”. Choose one below.</p>}
      </ProtocolList>
    </ReferenceLayout>
  );
}
