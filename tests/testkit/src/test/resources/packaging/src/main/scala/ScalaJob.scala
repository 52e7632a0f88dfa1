package job

import io.quorate.client.{Coordinator, ZnodeValue}

object ScalaJob {
  def main(arguments: Array[String]): Unit = {
    val coordinator = Coordinator.builder(arguments(0)).connect()
    val lease = coordinator.readWriteLock("/lock").exclusive().acquire()
    coordinator.znodes().set("/report", ZnodeValue.of("1"))
    coordinator.znodes().update("/report", old => ZnodeValue.of(old.get().text() + "!"))
    println("report: " + coordinator.watchTree("/").get().get("/report").text())
    lease.close()
    coordinator.close()
  }
}
