/**
 * The lecturer's side of voting by phone, whose code loads only if the site has a class server. This file must stay
 * outside `app/class`, because the offline cache leaves out every chunk that has a module from there.
 */
import { lazyPart } from '../views/ui/lazy.tsx';
import type { PhoneVoting } from '../app/presentation/phone-voting.ts';
import { hasClassServer } from '../app/shell/class-server.ts';

/** Presenting continues silently if the code cannot be loaded. */
const optional = { isWanted: () => false };

const offer = () => import('../features/teach/class-setup/VotingOffer.tsx');

export const phoneVoting: PhoneVoting =
  import.meta.env.MODE !== 'single' && hasClassServer()
    ? {
        hasServer: true,
        Layer: lazyPart(
          async () => (await import('../features/teach/class/ClassLayer.tsx')).ClassLayer,
          optional,
        ),
        PresenterPanel: lazyPart(
          async () => (await import('../features/teach/class/PresenterVoting.tsx')).PresenterVoting,
          optional,
        ),
        takesAttacks: async (): Promise<boolean> =>
          (await import('../features/teach/class/room.ts')).roomStore.getState().room?.takesAttacks === true,
        restartPolls: (): void =>
          void import('../features/teach/class/room.ts').then(
            (room) => room.restartPolls(),
            () => undefined,
          ),
      }
    : {
        hasServer: false,
        Layer: lazyPart(async () => (await offer()).OfferLayer, optional),
        PresenterPanel: lazyPart(async () => (await offer()).OfferButton, optional),
        takesAttacks: (): Promise<boolean> => Promise.resolve(false),
        restartPolls: (): void => undefined,
      };
