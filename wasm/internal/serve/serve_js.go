package serve

import "syscall/js"

// Requests answers the page for as long as the module lives. It sets the global function quorumlab, which takes a request as a
// Uint8Array and returns the response as one. Then it calls the global function quorumlabReady, if there is one.
func Requests(handle func(request []byte) []byte) {
	js.Global().Set("quorumlab", js.FuncOf(func(_ js.Value, args []js.Value) any {
		request := make([]byte, args[0].Get("length").Int())
		js.CopyBytesToGo(request, args[0])
		response := handle(request)
		bytes := js.Global().Get("Uint8Array").New(len(response))
		js.CopyBytesToJS(bytes, response)
		return bytes
	}))
	if ready := js.Global().Get("quorumlabReady"); ready.Type() == js.TypeFunction {
		ready.Invoke()
	}
	select {}
}
