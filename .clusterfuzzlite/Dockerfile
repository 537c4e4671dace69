FROM gcr.io/oss-fuzz-base/base-builder
RUN apt-get update && apt-get install -y --no-install-recommends zip
COPY . $SRC/fencepost
WORKDIR $SRC/fencepost
COPY fuzz/oss-fuzz/build.sh $SRC/
