/** Wraps an assignment's page in a SCORM 1.2 package with a single SCO. */
import { Zip, ZipDeflate } from 'fflate';
import type { Lecture } from '../../../../course/lecture/lecture.ts';
import { digest } from '../../../../course/lesson/ids/digest.ts';

/** The limit in the manifest's schema. */
export const MAX_TITLE_LENGTH = 200;

const xmlTitle = (title: string): string =>
  title
    .slice(0, MAX_TITLE_LENGTH)
    .replace(/[\p{Cc}\p{Cs}\ufffe\uffff]/gu, ' ')
    .replace(/[&<>]/g, (character) => `&#${character.charCodeAt(0)};`);

/** The identifiers are the same in every export, because an LMS may file attempts under them. */
const manifestOf = ({ id, title }: Lecture): string => `<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="parley-${digest(id, 12)}" version="1"
  xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2"
  xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata>
    <schema>ADL SCORM</schema>
    <schemaversion>1.2</schemaversion>
  </metadata>
  <organizations default="course">
    <organization identifier="course">
      <title>${xmlTitle(title)}</title>
      <item identifier="assignment" identifierref="page" isvisible="true">
        <title>${xmlTitle(title)}</title>
      </item>
    </organization>
  </organizations>
  <resources>
    <resource identifier="page" type="webcontent" adlcp:scormtype="sco" href="index.html">
      <file href="index.html"/>
    </resource>
  </resources>
</manifest>
`;

/** In bytes. Slides can make the page 150 MB, and compressing it at once would freeze the tab. */
const PIECE = 1 << 19;

export async function scormPackage(lecture: Lecture, page: Blob): Promise<Blob> {
  const files = { 'imsmanifest.xml': new Blob([manifestOf(lecture)]), 'index.html': page };
  const parts: Uint8Array<ArrayBuffer>[] = [];
  const zip = new Zip((error, part) => {
    if (error) throw error;
    parts.push(part);
  });
  for (const [name, file] of Object.entries(files)) {
    const entry = new ZipDeflate(name);
    zip.add(entry);
    for (let at = 0; at < file.size; at += PIECE)
      entry.push(new Uint8Array(await file.slice(at, at + PIECE).arrayBuffer()), at + PIECE >= file.size);
  }
  zip.end();
  return new Blob(parts, { type: 'application/zip' });
}
