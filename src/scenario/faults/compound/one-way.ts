/** The fault `oneWay`: an asymmetric partition, in which packets pass in one direction only. */
import { chooseHosts } from '../../expand/choose-hosts.ts';
import { installFaults } from '../../expand/expansion.ts';
import { compoundFault } from './compound-fault.ts';

export const oneWay = compoundFault({
  meaning: 'links are cut in one direction',
  end: 'links',
  fields: ({ fixedHosts, objectOf, described }) => ({
    oneWay: described(
      objectOf({ from: described(fixedHosts, 'senders'), to: described(fixedHosts, 'receivers') }),
      'which links',
    ),
  }),
  acts: (entry, firstNumber, expansion) => {
    const from = chooseHosts(entry.oneWay.from, expansion, firstNumber, 'from');
    const to = chooseHosts(entry.oneWay.to, expansion, firstNumber, 'to').filter(
      (host) => !from.includes(host),
    );
    return installFaults(entry, firstNumber, [{ kind: 'partition', groups: [from, to], oneWay: true }]);
  },
});
