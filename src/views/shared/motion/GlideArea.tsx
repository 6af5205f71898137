/** Holds a figure's main picture. When that changes, its nodes glide from their old places to their new ones. */
import { Component, createRef, type HTMLAttributes, type ReactElement } from 'react';
import { arrive, depart, type GlideStart } from './glide.ts';

interface Props extends HTMLAttributes<HTMLDivElement> {
  /** Identifies the kind of picture. Nothing is measured while it stays the same. */
  readonly picture: string;
}

/** It is a class because no hook can read the page just before React changes it. */
export class GlideArea extends Component<Props> {
  private readonly root = createRef<HTMLDivElement>();

  override componentDidMount(): void {
    arrive(this.root.current!);
  }

  override getSnapshotBeforeUpdate({ picture }: Props): GlideStart | null {
    return picture === this.props.picture ? null : (depart(this.root.current) ?? null);
  }

  override componentDidUpdate(_props: Props, _state: unknown, departure: GlideStart | null): void {
    if (departure) arrive(this.root.current!, departure);
  }

  override componentWillUnmount(): void {
    depart(this.root.current);
  }

  override render(): ReactElement {
    const { picture: _, ...attributes } = this.props;
    return <div ref={this.root} data-stage {...attributes} />;
  }
}
