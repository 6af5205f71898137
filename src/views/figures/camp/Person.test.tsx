import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { Person } from './Person.tsx';

it.each([true, false])('marks a traitor by a cloak and leaves the head alone (up: %s)', (up) => {
  for (let index = 0; index < 20; index++) {
    const [loyal, traitor] = [false, true].map((is) =>
      renderToStaticMarkup(<Person index={index} scale={1} facing={1} up={up} traitor={is} />).split(
        'class="camp-head"',
      ),
    );
    expect(loyal![0]).not.toContain('camp-cloak');
    expect(traitor![0]).toContain('camp-cloak');
    expect(traitor![1]).toContain('<ellipse');
    expect(traitor![1]).toBe(loyal![1]);
  }
});
