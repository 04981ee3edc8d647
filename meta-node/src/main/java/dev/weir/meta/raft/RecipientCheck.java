package dev.weir.meta.raft;

import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * Rejects Raft requests that are addressed to another member, which Ratis 3.3 does not check.
 *
 * <p>A pod that lost its disk returns at its old address with a new ID. Without this check, the new
 * node would accept the heartbeats meant for the lost member. Once the group removed that member,
 * the heartbeats would stop. The new node would then start an election, find that it is not a
 * member, and shut down permanently.
 *
 * @param self ID of this node
 */
record RecipientCheck(String self) implements ServerInterceptor {
  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
      private boolean refused;

      @Override
      public void onMessage(Q message) {
        if (refused) {
          return;
        }
        if (isForThisNode(message)) {
          super.onMessage(message);
        } else {
          refused = true;
          call.close(
              Status.UNAVAILABLE.withDescription(
                  "this address now belongs to the meta node " + self),
              new Metadata());
        }
      }

      @Override
      public void onHalfClose() {
        if (!refused) {
          super.onHalfClose();
        }
      }
    };
  }

  private boolean isForThisNode(Object message) {
    return switch (message) {
      case AppendEntriesRequestProto request -> namesThisNode(request.getServerRequest());
      case InstallSnapshotRequestProto request -> namesThisNode(request.getServerRequest());
      case RequestVoteRequestProto request -> namesThisNode(request.getServerRequest());
      default -> true;
    };
  }

  private boolean namesThisNode(RaftRpcRequestProto header) {
    return header.getReplyId().toStringUtf8().equals(self);
  }
}
