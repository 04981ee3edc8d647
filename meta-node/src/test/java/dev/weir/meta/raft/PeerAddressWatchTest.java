package dev.weir.meta.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.protocol.RaftPeer;
import org.junit.jupiter.api.Test;

class PeerAddressWatchTest {
  @Test
  void shouldReportOnlyThePeerWhoseAddressChanged() {
    List<RaftPeer> peers = new ArrayList<>(List.of(peer("a", "127.0.0.1"), peer("b", "127.0.0.2")));
    List<String> moved = new ArrayList<>();
    PeerAddressWatch watch = new PeerAddressWatch(() -> peers, id -> moved.add(id.toString()));

    watch.check();
    watch.check();
    assertThat(moved).isEmpty();

    peers.set(1, peer("b", "127.0.0.3"));
    watch.check();
    watch.check();
    assertThat(moved).containsExactly("b");
  }

  private static RaftPeer peer(String id, String host) {
    return RaftPeer.newBuilder().setId(id).setAddress(host + ":7421").build();
  }
}
