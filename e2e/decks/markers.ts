/** A lecture and a lesson with a marker, such as MARKspeaker, in every field, and a search for them in any file. */
import { decodePDFRawStream, PDFDocument, PDFName, PDFRawStream, PDFString } from '@cantoo/pdf-lib';
import { unzipSync } from 'fflate';
import { textInFile } from './text-in-file.ts';

/** A PNG of one pixel, followed by these words. */
const image = (words: string): string =>
  `data:image/png;base64,${Buffer.concat([
    Buffer.from(
      'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==',
      'base64',
    ),
    Buffer.from(`${words}.`),
  ]).toString('base64')}`;

export const MARKED_LESSON = `<!-- MARKtop -->
---
id: marked # MARKyaml
title: MARKtitle
lead: MARKlead
objectives: [MARKobjective]
protocol: raft
cluster:
  # MARKyamlline
  nodes: [S1, S2, S3]
---

## MARKskiptitle {skip=yes}

MARKskipped
=> elect S1

## MARKbeforetitle {fig="MARKcaption"}

MARKbefore ![MARKalt][before]
=> settle

## Crash {#crash}

MARKtrimmed
=> write x to S1

> [!headline] MARKtrimmedheadline

MARKshown ![A dot][shown] <!-- MARKcomment --> {#shown}
=> crash S1 # MARKaction

> [!speaker] MARKspeaker ![A dot][note]

\\note{MARKbeamer}

> [!answers] MARKsearch?

~~~predict #who
MARKquestion <!-- MARKinquestion -->
- [x] S2 := S2 is leader
- [ ] S3 := S3 is leader
Why: It times out first.
~~~

S2 wins. {#wins}
=> elect S2
=> reveal

~~~check
S2 is leader # MARKcheck
~~~

MARKafter
=> settle

## Solution {#solution}

MARKsolution
=> write y to S2

~~~task
MARKtask
:= S1 is up # MARKgoal
=> restart S1
Rejects: MARKrejects
=> crash S3
~~~

[before]: ${image('MARKbeforeimage')}
[shown]: ${image('MARKshownimage')}
[note]: ${image('MARKnoteimage')}
[unused]: https://example.org/MARKunused
`;

export const SHOWN_IN_LESSON =
  'after alt before beforeimage beforetitle caption lead objective question search shown shownimage solution task title trimmed trimmedheadline'.split(
    ' ',
  );

/** It shows the middle of one step of that lesson, as it is and as edited, and the second of three pages. */
export const markedLecture = (): string => `---
lecture: 5
id: marked-week
title: Marked week
author: MARKauthor
date: MARKdate
---

## A slide

MARKslide <!-- MARKslidecomment -->

> [!speaker] MARKslidenote ![A dot][private]

~~~predict
MARKbrokenquestion
- [x] The only option
~~~

## {page=slides.pdf/2}

::: notes
MARKpagenote
:::

## {step=own-marked/crash from=crash/shown to=crash/wins}

~~~reword
crash/shown: MARKreworded <!-- MARKrewordcomment --> \\note{MARKrewordbeamer}
crash/wins: S2 wins.
> [!speaker] MARKrewordnote
solution/write-y: MARKrewordtrimmed
~~~

~~~predict
MARKunasked
- [x] Yes
- [ ] No
~~~

## {#edited step=own-replaced/crash from=crash/shown to=crash/wins}

~~~~edited-passage
${MARKED_LESSON}
~~~~

~~~~lesson own-marked
${MARKED_LESSON}
~~~~

~~~~lesson own-replaced
## MARKreplaced {#crash}
Text
~~~~

[private]: ${image('MARKprivateimage')}
`;

export const SHOWN_IN_LECTURE = 'page question reworded shown shownimage slide title typed'.split(' ');

export async function markedPdf(): Promise<Uint8Array> {
  const pdf = await PDFDocument.create();
  pdf.setAuthor('MARKpdfauthor');
  for (const words of ['MARKfirstpage', 'MARKpage', 'MARKlastpage'])
    pdf.addPage([400, 300]).drawText(words, { x: 30, y: 250 });
  const page = pdf.getPage(1);
  page.drawText('MARKoverlay', { x: 2000, y: 2000 });
  const marks = { Text: 'MARKsticky', Highlight: 'MARKhighlight', FreeText: 'MARKtyped' };
  for (const [Subtype, words] of Object.entries(marks)) {
    const [Contents, T] = [words, 'MARKcommenter'].map((one) => PDFString.of(one));
    page.node.addAnnot(
      pdf.context.register(pdf.context.obj({ Type: 'Annot', Subtype, Rect: [20, 20, 200, 60], Contents, T })),
    );
  }
  pdf.catalog.set(PDFName.of('Metadata'), pdf.context.register(pdf.context.flateStream('MARKmetadata.')));
  return pdf.save();
}

export const PLANTED: readonly string[] = `${markedLecture()} ${markedPdf.toString()}`.match(
  /(?<=MARK)[a-z]+/g,
)!;

async function textsInPdf(bytes: Uint8Array): Promise<readonly string[]> {
  const pdf = await PDFDocument.load(bytes, { updateMetadata: false });
  const objects = pdf.context.enumerateIndirectObjects().map(([, one]) => one);
  return [
    (await textInFile(bytes)).replaceAll('MARK', ' MARK'),
    pdf.getAuthor() ?? '',
    ...objects.map((one) =>
      (one instanceof PDFRawStream ? Buffer.from(decodePDFRawStream(one).decode()) : one).toString(),
    ),
  ];
}

async function textsIn(bytes: Uint8Array): Promise<readonly string[]> {
  const text = Buffer.from(bytes).toString('latin1');
  if (text.startsWith('%PDF')) return textsInPdf(bytes);
  const inside = text.startsWith('PK')
    ? Object.values(unzipSync(bytes))
    : (text.match(/(?:JVBERi|iVBORw)[\w+/]+/g) ?? []).map(
        (data) => new Uint8Array(Buffer.from(data, 'base64')),
      );
  return [text, ...(await Promise.all(inside.map(textsIn))).flat()];
}

/** The markers in these files, also in the archives, PDFs and images inside them, and in ids that were made of them. */
export async function markersIn(...files: readonly (string | Uint8Array)[]): Promise<readonly string[]> {
  const texts = await Promise.all(
    files.map((file) => textsIn(typeof file === 'string' ? Buffer.from(file) : file)),
  );
  const found = texts.flat().flatMap((text) => text.match(/(?<=MARK)[a-z]+/g) ?? []);
  const inIds = texts
    .flat()
    .flatMap((text) => text.match(/(?<=#mark)[a-z]+/g) ?? [])
    .filter((one) => PLANTED.includes(one));
  return [...new Set([...found, ...inIds])].sort();
}
