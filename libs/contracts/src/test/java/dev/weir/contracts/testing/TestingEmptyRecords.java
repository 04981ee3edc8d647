package dev.weir.contracts.testing;

import dev.weir.contracts.meta.v1.ListRecordsRequest;
import dev.weir.contracts.meta.v1.ListRecordsResponse;
import dev.weir.contracts.meta.v1.MetaStreamServiceGrpc;
import io.grpc.stub.StreamObserver;

/** The records of a meta service in which no resource manages an object. */
public final class TestingEmptyRecords extends MetaStreamServiceGrpc.MetaStreamServiceImplBase {
  @Override
  public void listRecords(
      ListRecordsRequest request, StreamObserver<ListRecordsResponse> observer) {
    observer.onNext(ListRecordsResponse.getDefaultInstance());
    observer.onCompleted();
  }
}
