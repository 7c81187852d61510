# The applications that call the Kafka clients: producer loops, poll loops and pipelines.
kafkasim_module(workload HOT PCH world
  DEPENDS queues
  SOURCES mirror_process.cpp second_cluster.cpp
  SOURCES schema_clients.cpp
  SOURCES consumer_steps.cpp drivers.cpp generated_records.cpp member_calls.cpp pipeline_loop.cpp producer_results.cpp
    producer_calls.cpp producer_driver.cpp producer_transactions.cpp producer_wake.cpp rebalance_listener.cpp
    record_failures.cpp record_keys.cpp record_loop.cpp record_origins.cpp record_threads.cpp
  SOURCES store_restorer.cpp store_tasks.cpp
  SOURCES share_calls.cpp)
