/* SPDX-License-Identifier: MIT
 *
 * reworded.c - the released text of each library file that uses no protocol.
 *
 * The released versions tied a saved search to the whole text of its scenario. With this table such a search still
 * opens after a title, a lesson or a comment of the file has changed. A text's hash is the FNV-1a of `fencepost run
 * --format fence`. Never add a row: searches are now tied to scenario_meaning().
 */
#include "fuzz/saved/keep.h"

static const struct {
    uint64_t meaning, text;
} released[] = {
    {0x9ac6f448507e7995, 0xe0d554310e9846d2}, /* controls/c1-tokens-alone */
    {0x46fe2d6c56f045bf, 0x70473cd87723a43d}, /* controls/c2-votes-on-disk */
    {0xef959809a5740af7, 0x2763ebd108945225}, /* controls/c3-fenced-queue */
    {0x8e055ba70e15eedf, 0x5e9b02121c139daf}, /* controls/c4-rate-within-margin */
    {0x3c984a76e279c719, 0xe2ff6718d4d4a07a}, /* controls/c5-rate-beyond-margin */
    {0xb46a731643bc9ab7, 0x52519c1bd5845882}, /* controls/c6-guarded-rows */
    {0x65c0df42c48a1b39, 0xc557ef827cced6fd}, /* controls/c7-wall-clocks-jump */
    {0xe5f61f1145ffb41d, 0x7b22489c6c132d7c}, /* controls/c8-lost-answers */
    {0x2fd1fcf0ac4382f3, 0xd137409c4bc07e84}, /* controls/c9-one-history */
    {0xede2ce28caafa8d5, 0xe904bfdd84f34d78}, /* faults/asleep-with-a-job */
    {0x2169f517beea6323, 0x09d69b4c25a77c6d}, /* faults/batch-under-one-lease */
    {0x06d47bd215776359, 0xefa8be448d8784d9}, /* faults/check-then-write */
    {0x49caca8600b41569, 0x48710d4b38c77924}, /* faults/compare-then-set */
    {0xa0b44e0ca84ca3df, 0x441bb6a18a117a58}, /* faults/cut-off-from-the-queue */
    {0xcc93f2b6023c7019, 0x4f4bd235ffd4a962}, /* faults/dead-connection-with-a-lease */
    {0xe45b5a153463e09d, 0x75c1571f046fa7dd}, /* faults/dead-connection */
    {0x9fd76dc386861f4f, 0x9cd9f949774ea18c}, /* faults/fence-outlives-the-key */
    {0xd9c28da4844ed683, 0xad6a8ca7f9c8f7e9}, /* faults/freed-by-an-operator */
    {0x758bac84e9008799, 0x817f9f9fdc5e7f86}, /* faults/held-heartbeats */
    {0xefdee91cc95c5d5b, 0x71081390c1c500ed}, /* faults/held-packet */
    {0x5df3b7abc4a1e737, 0xf881f410c42e62ee}, /* faults/late-duplicate-completion */
    {0x818991f472544da3, 0xa4530989a62f3148}, /* faults/late-duplicate */
    {0xdf897a49bd87e8c7, 0x21eab98582b9a8c1}, /* faults/late-failure */
    {0x240b508e3d372cad, 0x39f2f140346c0b31}, /* faults/late-renewal */
    {0xd3d7fd1d766b1fa7, 0xe7ed38e678c55d02}, /* faults/late-vote */
    {0xbee52481085be0d5, 0xab460eb45e1a99eb}, /* faults/lost-claim-answer */
    {0x960e83324425602b, 0x75015d27a277c109}, /* faults/lost-completion-answer */
    {0x00e28a38f31cf9ad, 0xbc2279030074e9e7}, /* faults/lost-grant */
    {0x2e158ea50007bc2b, 0x78d976ad5dbff038}, /* faults/lost-release-answer */
    {0xc004196dd409e7a1, 0xdb6776c358b1aef8}, /* faults/overtaken-packet */
    {0xea104a375d2a8cc9, 0x357c49ad45539a67}, /* faults/queue-without-a-memory */
    {0xdb5aa6a96de1266b, 0x8275bfacf7249d88}, /* faults/quiet-keeper */
    {0x700e07b2b91d45ed, 0xf2bb77bf86380ea0}, /* faults/redis-clock-jumps */
    {0xb949b509bdba211b, 0x4b508daa38f97c2c}, /* faults/redis-paused-holder */
    {0x97eec605c2074bcf, 0xcf69e4fb676ff851}, /* faults/redis-plain-del */
    {0xad9ab18b465a95fd, 0xa018c23cf31220cd}, /* faults/redis-restarts */
    {0x135d654e238211a1, 0xfb58ec1e5968ddfd}, /* faults/release-of-the-last-time */
    {0x2d05eda94263e093, 0xeec6426ada304bb5}, /* faults/requeued-while-it-runs */
    {0xe08386a896f494f7, 0xb0967fdba8e423c4}, /* faults/restart-inside-lease */
    {0xd445c500c7361253, 0x32ff4f7eea9f9f04}, /* faults/same-number-two-owners */
    {0x54135c10ba569839, 0x9e02d0b76d490a46}, /* faults/slow-clock */
    {0x6613db85b3818255, 0x704639ec5f9f0a05}, /* faults/slow-store */
    {0x912d7cb443dcfbf3, 0x2d9b23aaa8a76941}, /* faults/slow-watch */
    {0xd6ac929b2b1c55a9, 0x02220c4b907b212e}, /* faults/step-after-the-drain */
    {0xacf4d44a56a2e55d, 0x81314df493b6874f}, /* faults/told-and-it-goes-on */
    {0x6bc751b82400ceb9, 0x6069f3b1347ea332}, /* faults/verdict-after-a-pause */
    {0xc52439d8762405fb, 0x51f8dc263850751b}, /* faults/verdict-on-a-finished-job */
    {0x63414008cabe4d81, 0x01314e91b8bc357d}, /* faults/vote-counted-once */
    {0x778e59209335d265, 0xb618652b3b771214}, /* faults/voter-without-a-memory */
    {0xcc29bfe7f1a2493f, 0xb32c047bc0f33a79}, /* faults/wake-order */
    {0xa2bedb55086f77eb, 0x4321b9c2565ad60e}, /* faults/where-the-pause-falls */
    {0x49e4b1bc4911fb53, 0x4a785c3aa6eea9d2}, /* faults/which-way-the-wire-is-cut */
    {0xf02a53de5274c065, 0x2bcb4a4b337430a5}, /* faults/write-that-comes-back */
    {0xea5285d51263addd, 0x1c822b3d4b4c56fb}, /* faults/x01-pause-past-lease */
    {0xfe73b8f417301213, 0x8f619f96dcc2c868}, /* faults/x02-write-before-first-sight */
    {0xa5ca759c86d7262b, 0xb2e43610ab69521a}, /* faults/x03-counter-in-memory */
    {0x43f32718d201f5e9, 0xf7ac21d86ee3c3f2}, /* faults/x05-server-clock-jumps */
    {0x621b03751f7d0e51, 0x7990f6261e2b49df}, /* faults/x15-two-of-one-name */
    {0x4fd861c04fa94473, 0x61a337fe0ea753bd}, /* faults/x20-half-is-not-most */
    {0xdcd6fbb2406a1eaf, 0x55158de67fc22522}, /* faults/x21-beat-after-the-verdict */
    {0xf64e67ad2821b2d5, 0x411d171acd602835}, /* faults/x22-late-ack-of-a-restored-message */
    {0x6846fa616a27bf1b, 0x09a4334ecfdfac52}, /* faults/x24-blocked-event-loop */
    {0x3d42e462ceacbf0d, 0xdd5977ff329a84d6}, /* faults/x26-overrun-attempt */
    {0x1782265cc3b63201, 0x10cff2b676114a0c}, /* faults/x27-mark-per-key */
    {0x53b9b6445c663b09, 0xb430cce44e695970}, /* incidents/inc-03-hazelcast-two-services */
    {0x0d4d2a824dcfd529, 0xe6a0fb785c93de84}, /* incidents/inc-04-openshift-cpu-saturation */
    {0xb4e1ad008fa5617d, 0x6dad6bc9c17263ac}, /* incidents/inc-06-bullmq-blocked-event-loop */
    {0x12e11b031bd9b34f, 0x15ac4896b9bf56bf}, /* incidents/inc-07-ray-head-frozen */
    {0xf9c5a9c8f7cfa2b1, 0xab3ff323f6cbb7ad}, /* incidents/inc-08-aws-dns-enactor */
    {0x75c61c5267c5ac19, 0xce4de47160ff7b74}, /* incidents/inc-10-chubby-delayed-rpc */
    {0x71c86eb4b9bb73af, 0x856ed3a3b6b9a7d0}, /* incidents/inc-102-bookkeeper-write-after-delete */
    {0x09e15e4e759c4c91, 0xe6b13bdc6a95d602}, /* incidents/inc-103-bull-failure-path-unfenced */
    {0x57bd383b1dbba9f5, 0xf7123668a8977d02}, /* incidents/inc-12-etcd-late-revoke */
    {0x639342601348251d, 0x111a69994f5b7a50}, /* incidents/inc-14-kube-scheduler-plus-one-hour */
    {0xd068103c4a1d9d8f, 0x7a762a10fc419228}, /* incidents/inc-15-redis-ttl-wall-clock */
    {0xb9511b546e4bfa29, 0xdc9d17e00a16fe7f}, /* incidents/inc-16-etcd-lease-system-time */
    {0x075702d199e98457, 0xe76deb0943164ddb}, /* incidents/inc-18-cockroach-future-time */
    {0xf8849a029ff3f5ed, 0x4a182b8ac30caef5}, /* incidents/inc-20-db-scheduler-heartbeat-clock */
    {0x7752d0fa54953e8d, 0xc4278e296c29090a}, /* incidents/inc-21-go-monotonic-in-suspend */
    {0x125500b14b878eb1, 0x1d126ee77501e9c6}, /* incidents/inc-23-tikv-check-then-paused-read */
    {0x59dd223bff5af633, 0xd4d1a4f66e36a4fb}, /* incidents/inc-25-lease-counted-from-reply */
    {0xf827014abbf12c67, 0x4680fe21f1e0a05b}, /* incidents/inc-28-cockroach-vmotion */
    {0x921b17349c60daa9, 0x5b030da2710e557b}, /* incidents/inc-35-airflow-task-cannot-heartbeat */
    {0x533f2a7a8e01f397, 0x0d151a5c0b40e089}, /* incidents/inc-36-db-scheduler-missed-heartbeats */
    {0x459ff66a8758f1d1, 0x58ab08a90af89e5d}, /* incidents/inc-37-k8s-lost-lease-no-callback */
    {0x0d5a779771e64c4f, 0x36a9d7fa4c7aa4d4}, /* incidents/inc-40-nomad-allocations */
    {0xcadefa537758d553, 0xfe194002ed42a460}, /* incidents/inc-42-vespa-blind-writes */
    {0xc8a8ab46d284b87b, 0x13659953d13a7ff0}, /* incidents/inc-47-elasticsearch-minimum-master-nodes */
    {0x3ec13c7ce6d07c35, 0x7cc16f5135db9438}, /* incidents/inc-52-tarantool-isolated-leader */
    {0xfdce6c6a979aa1bf, 0x56739e899249e2e8}, /* incidents/inc-53-k8s-statefulset-volume */
    {0x1ba633fae4114f4f, 0xff31f2b8c6845ce6}, /* incidents/inc-54-hazelcast-visible-members */
    {0x52fc73c98d5d487b, 0x0d4c111f481059a2}, /* incidents/inc-56-redis-failover-lock */
    {0x6db88aa4dc67fbb5, 0x16750cbef6991167}, /* incidents/inc-60-good-job-advisory-locks-vanish */
    {0x2309c6c0bf8e0bb7, 0xc50de8bd832b3211}, /* incidents/inc-64-eventstore-same-owner */
    {0x7fd6e9596d426889, 0x3d96c455d10fa763}, /* incidents/inc-67-cockroach-lease-resumed */
    {0x9c9d861305d98a0f, 0xc27e9d15ae26439b}, /* incidents/inc-68-linkid-find-then-update */
    {0xc16d4303166774db, 0x5af352d421495d13}, /* incidents/inc-70-good-job-fetched-but-not-locked */
    {0x6089e3713b097613, 0xfbe725f8932505d1}, /* incidents/inc-71-odoo-queue-commit-before-start */
    {0x1b7fdc89f17a1b33, 0x21eb73dcef61435e}, /* incidents/inc-72-lion-reader-lease-stolen-back */
    {0xfa762856d2e82a81, 0xda0dbd5344154530}, /* incidents/inc-74-redisson-renewal-outlives-unlock */
    {0x03b9f573df9fca17, 0xb50c12d85c3ae11b}, /* incidents/inc-77-sidequest-stale-recovery */
    {0x5cbaa8c1831734ed, 0x3bd0f286da1529eb}, /* incidents/inc-78-bull-completed-twice */
    {0xfb0ab8f79910b1f7, 0x2810f90b51f248a7}, /* incidents/inc-79-occurrent-checkpoint-backwards */
    {0xb8254f94ed59cf8f, 0x6e674ef62f53e327}, /* incidents/inc-80-airflow-verdict-applied-thrice */
    {0xf5c2bf61d4235f5f, 0x063bf95d51f7840b}, /* incidents/inc-82-kcl-lease-stolen */
    {0xf7a8903c4e664a31, 0xbb04147f698dab6e}, /* incidents/inc-87-curator-two-resets-race */
    {0x9ebb934a59253385, 0x19670d187a6942e0}, /* incidents/inc-90-db-scheduler-heartbeat-stops-first */
    {0xb93c4cebd69763d5, 0xe7b42626fa6622fa}, /* incidents/inc-92-hangfire-thirty-minutes */
    {0x41c6f36cc8b7b5d9, 0xca88ea195327b2ff}, /* incidents/inc-95-quartznet-one-missed-check-in */
    {0x045e7213abc48503, 0x4467fdb7b302ffdc}, /* incidents/inc-98-twilio-recharge-loop */
    {0x957c8999dafea3e3, 0x0a05aae51b119638}, /* incidents/inc-99-atlasdb-phantom-client */
    {0x96bf3de18fac5fbd, 0x878a9f79a929f746}, /* lessons/01-a-lock-that-stops-nobody */
    {0x12385f04b82a1381, 0x5fd04e4cae85e877}, /* lessons/02-seventy-nine-seconds */
    {0xe53b6da9af139665, 0xd44c5d3284ffa347}, /* lessons/03-whose-timestamp */
    {0xfff16b1ae1618243, 0x47627303208fb6e5}, /* lessons/04-blind-to-sleep */
    {0xc40cb20b975812dd, 0xb8d6018ebdf8162f}, /* lessons/05-a-vote-cast-twice */
    {0xf6f9ed9c85f4b025, 0xc30c33906d710048}, /* lessons/06-release-is-a-write */
    {0x671132e181f73abf, 0x7344af13c4a8a4ee}, /* lessons/07-checked-too-early */
    {0x9f28b966dc969be1, 0x8ece37a5f13063de}, /* lessons/08-fenced-and-still-twice */
    {0x286c18b61d4f66e7, 0x6887e26d71f9b402}, /* lessons/09-a-lease-stolen-back */
    {0x8532279106b329d1, 0x6575beb7684fd2eb}, /* lessons/10-charged-and-not-recorded */
    {0x7c8fd4633f75818d, 0x7457535afe4b3005}, /* moments/adding */
    {0x30d45dcbeef50df5, 0xf413e28c2335862f}, /* moments/after-the-lease */
    {0x7d36e2db8e83941f, 0x66c56b1592df5980}, /* moments/ask-messages */
    {0xad3f78660bc7d09b, 0x172f92417d47bc50}, /* moments/ask-stops */
    {0xec0f13726f99a083, 0xde3277ca9f74951e}, /* moments/attempt-stops */
    {0x2e18ccddc924bbeb, 0x579718eb8bc4df5b}, /* moments/claim-stops */
    {0x414209124d416c7f, 0xe62a1a803b065cba}, /* moments/clocks */
    {0x379cfe4191736727, 0x8e84b9f162414499}, /* moments/grant-stops */
    {0x562156cd35d43873, 0x6f9e5ab636265a83}, /* moments/heartbeat-stops */
    {0x2b61ca4dcf460cd9, 0xfe5af46285848894}, /* moments/holder-stops */
    {0x10b4295524f9cb83, 0x1d2a616afb42b57f}, /* moments/idle */
    {0x955f9dd9735f3daf, 0x417c8895b7c72cd5}, /* moments/keeper-alone */
    {0x87b72e005b569277, 0xac0c4da1923206c7}, /* moments/line-messages */
    {0xc0bad75088772a63, 0x7ec6ee6c445fdcbf}, /* moments/line-stops */
    {0x5e15b2d77ada42b1, 0xbe15017ecbd57e45}, /* moments/mark-stops */
    {0x6a2c61ee49071aad, 0x8644d6cf009e49d4}, /* moments/reading */
    {0xdb564efab92a75cf, 0x8c64ccb592bc5542}, /* moments/reaper-messages */
    {0xf151a7e3cae3cbb9, 0xfd64ae33790a0a0c}, /* moments/reaper-stops */
    {0x0c827c67195025d1, 0x29877c7a3f8446c2}, /* moments/refusals */
    {0x76f7d81fe37b1ee5, 0x928e3e26fe061c46}, /* moments/release-messages */
    {0x6a2e19a048914a53, 0x4db86da6b3da6d86}, /* moments/release-stops */
    {0xf5265c8c77ffc8bf, 0xbd890099bfa192ba}, /* moments/renewal-messages */
    {0x039b601b9894242f, 0x33dfd184dd395d5b}, /* moments/renewal-stops */
    {0x2d6a169e36a179d3, 0xa6471d3202fa30f2}, /* moments/report-stops */
    {0xafd3e705ae41897f, 0xc9bc277a6fd3d8cd}, /* moments/row-messages */
    {0x7cd9936c1a766d99, 0x213d7d7f8ecef887}, /* moments/row-stops */
    {0xdefc199c7fd89a07, 0xaef0bda232c4702a}, /* moments/vote-messages */
    {0x7183b6e6e30a9747, 0xaffe0946ea396dcd}, /* moments/vote-stops */
    {0xf53777c6332fa29d, 0x2ab8e40eed4fc14e}, /* moments/write-messages */
    {0x2e7b83c2f4227a53, 0xd45c50e02653381d}, /* moments/write-stops */
    {0x73da5f64cf9f42fb, 0x38c73410313a2506}, /* seeds/f1-paused-leader */
    {0xfd9fe8fc286268b3, 0x7f024e1975ac13f0}, /* seeds/f2-even-split */
    {0xf6b17edddb6fb207, 0xd5e0a7de28638a8b}, /* seeds/f3-two-wrong-clocks */
    {0xb160444e3f543f17, 0xdcfc02e94567fa7f}, /* seeds/f4-token-twice */
    {0x3e469ffcbe32654b, 0x8f8e8baedf4a9827}, /* seeds/f5-late-release */
    {0x34817160a4e82e4d, 0x2c6b364e31a93df9}, /* seeds/f6-unseen-token */
    {0xc21bbeff0259ab01, 0x0dfd1b57232a6d50}, /* seeds/f7-silent-renewal */
    {0x2f43971943663f75, 0x6c3aab5d156f82da}, /* seeds/j1-two-claim-one-job */
    {0x721b82d278384c25, 0x8029177412717e11}, /* seeds/j2-where-job-id */
    {0x22cad6a260c9c5b9, 0x02108788ad8037e1}, /* seeds/j2-zombie-completion */
    {0x13849f1b5670b8fd, 0x3ac0913a958636cd}, /* seeds/j3-late-heartbeat */
    {0x5b93fb268bae3797, 0x8840fe6e93fa8543}, /* seeds/j4-charged-twice */
    {0x081d503f84550a91, 0xeef205aa55c21d39}, /* seeds/j5-two-second-lease */
    {0xbe576b2eeb26f1c3, 0x989d99e930245230}, /* seeds/j6-enqueued-again */
    {0x71263b48ddb25875, 0x6a5f64de73e51668}, /* seeds/j7-poison-job */
    {0x4b14a6e34339b98b, 0x4ec68ca11bfa3c66}, /* seeds/j8-wall-step-reaps-all */
    {0x2aa3b7f70b9e3589, 0x0b98e3d20a89b7c2}, /* start/sql-lock */
    {0x65c623ffa6deb2fd, 0x949cfd610efbcb7b}, /* traps/t1-mark-per-row */
    {0xf3c0321dd4e696a1, 0x1d229d81065c74ee}, /* traps/t10-old-price */
    {0x9e5b582987dd7bd1, 0x513e9b301755aa5f}, /* traps/t11-poison-job-never-ends */
    {0x71e6e51fb21222d1, 0xc9975478d1d757c5}, /* traps/t2-token-without-status */
    {0xbe14a02084362ced, 0x03b9798b9ef78546}, /* traps/t3-heartbeat-revives */
    {0x196cf457bc6fda77, 0x86100d961a7f5bbe}, /* traps/t4-beat-after-the-end */
    {0x7104548263c6c5bb, 0xda069b5aadcadfce}, /* traps/t5-stuck-behind-heartbeats */
    {0x536ce4f1dbe85851, 0x9ff4ff5622d94219}, /* traps/t6-no-second-try */
    {0xbc05f557f03f2205, 0xedf61ad17846a537}, /* traps/t7-whose-now */
    {0xff13eb719104d9af, 0x960bc70e1f7b5500}, /* traps/t8-same-name-new-process */
    {0x9eea13e5d2a60025, 0xb8eee39634e8031f}, /* traps/t9-suspended-guest */
};

uint64_t keep_released_text(uint64_t meaning, uint64_t text)
{
    for (size_t i = 0; i < sizeof released / sizeof *released; i++)
        if (released[i].meaning == meaning)
            return released[i].text;
    return text;
}
