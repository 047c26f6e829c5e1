import { chooseHosts } from '../../expand/choose-hosts.ts';
import { installFaults } from '../../expand/expansion.ts';
import { compoundFault } from './compound-fault.ts';

export const oneWay = compoundFault({
  meaning: 'links are cut in one direction',
  end: 'links',
  fields: ({ fixed, objectOf, described }) => ({
    oneWay: described(
      objectOf({ from: described(fixed, 'senders'), to: described(fixed, 'receivers') }),
      'which links',
    ),
  }),
  acts: (entry, number, expansion) => {
    const from = chooseHosts(entry.oneWay.from, expansion, number, 'from');
    const to = chooseHosts(entry.oneWay.to, expansion, number, 'to').filter((host) => !from.includes(host));
    return installFaults(entry, number, [{ kind: 'partition', groups: [from, to], oneWay: true }]);
  },
});
