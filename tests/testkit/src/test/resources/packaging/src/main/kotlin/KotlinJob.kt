package job

import io.quorate.client.Coordinator
import io.quorate.client.ZnodeValue
import kotlin.concurrent.withLock

fun main(arguments: Array<String>) = Coordinator.connect(arguments[0]).use { coordinator ->
    coordinator.readWriteLock("/lock").exclusive().asJavaLock().withLock {
        coordinator.znodes().set("/report", ZnodeValue.of("1"))
        coordinator.znodes().update("/report") { ZnodeValue.of(it.get().text() + "!") }
    }
    println("report: " + coordinator.watchTree("/").get()["/report"]?.text())
}
