/** Adds image files to the text of a lesson. */
import { filePathOf, imageDefinition, unattachedImages } from '../../course/lesson/files/image-data.ts';
import { imageFromBytes, oversizedImage } from '../../course/lesson/files/image.ts';
import { megabytes, limits } from '../../course/lesson/limits.ts';

/** Whether a file is to be treated as an image and not as a lesson. */
export const isImageFile = ({ type, name }: File): boolean =>
  type.startsWith('image/') || /\.(png|jpe?g|gif|webp|svg)$/i.test(name);

/** The text to add for some images. */
export interface ImageEdit {
  /** To insert at the cursor. Images that the lesson already refers to need none. */
  readonly references: string;
  /** To append to the lesson. */
  readonly definitions: string;
  readonly errors: readonly string[];
}

/** The paths in a lesson that this file would supply. Browsers do not reveal a file's folder, so only its name counts. */
export const pathsFor = (markdown: string, { name }: File): readonly string[] =>
  unattachedImages(markdown).filter(
    (path) => filePathOf(path).split('/').at(-1)!.toLowerCase() === name.normalize('NFC').toLowerCase(),
  );

/** Reads image files for a lesson. Never rejects. */
export async function imageEdit(
  markdown: string,
  files: readonly File[],
  label = 'image',
): Promise<ImageEdit> {
  const references: string[] = [];
  const errors: string[] = [];
  let definitions = '';
  for (const file of files) {
    const image =
      file.size > limits.imageBytes
        ? oversizedImage
        : imageFromBytes(new Uint8Array(await file.arrayBuffer().catch(() => new ArrayBuffer(0))));
    const text = markdown + definitions;
    if (!image.ok) errors.push(`${file.name} ${image.why}: ${image.hint}.`);
    else if (text.length + image.src.length > limits.fileBytes)
      errors.push(
        `${file.name} would make the lesson larger than ${megabytes(limits.fileBytes)}: use smaller images.`,
      );
    else {
      const [path] = pathsFor(text, file);
      let number = 1;
      while (text.includes(`[${label}-${number}]`)) number++;
      const description = file.name
        .replace(/\.\w+$/, '')
        .replace(/[^\p{L}\p{M}\d]+/gu, ' ')
        .trim();
      if (path === undefined) references.push(`![${description}][${label}-${number}]`);
      definitions += imageDefinition(path ?? `${label}-${number}`, image.src);
    }
  }
  return { references: references.join(' '), definitions, errors };
}
