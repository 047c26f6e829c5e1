import { chooseHosts } from '../../expand/choose-hosts.ts';
import { installFaults } from '../../expand/expansion.ts';
import { compoundFault } from './compound-fault.ts';

/**
 * Defines the `oneWay` fault of scenario files: an asymmetric partition that drops packets from the `from`
 * hosts to the `to` hosts, but not the reverse. A host on both sides counts as a sender.
 */
export const oneWay = compoundFault({
  helpText: 'links are cut in one direction',
  endedBy: 'until-or-remove',
  fields: ({ fixedHosts, objectOf, required }) => ({
    oneWay: required(
      objectOf({ from: required(fixedHosts, 'senders'), to: required(fixedHosts, 'receivers') }),
      'links to cut',
    ),
  }),
  expand: (entry, firstNumber, context) => {
    const from = chooseHosts(entry.oneWay.from, context, firstNumber, 'from');
    const to = chooseHosts(entry.oneWay.to, context, firstNumber, 'to').filter(
      (host) => !from.includes(host),
    );
    return installFaults(entry, firstNumber, [{ kind: 'partition', groups: [from, to], oneWay: true }]);
  },
});
