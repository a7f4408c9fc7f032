package labrpc

import (
	"reflect"
	"strings"
)

// A Server runs requests on its service, or passes them on to another process.
type Server struct {
	service *Service
	carrier Carrier
}

// MakeServer serves the methods of receiver, each of which takes pointers to its arguments and its reply.
func MakeServer(receiver interface{}) *Server {
	return &Server{service: &Service{receiver: reflect.ValueOf(receiver)}}
}

// MakeProxy returns a server that hands each request to carrier.
func MakeProxy(carrier Carrier) *Server { return &Server{carrier: carrier} }

// Serve runs a request that came from another process.
func (s *Server) Serve(svcMeth string, args []byte) ([]byte, bool) {
	res := s.serve(request{svcMeth: svcMeth, args: args})
	return res.reply, res.ok
}

func (s *Server) serve(req request) response {
	if s.carrier != nil {
		reply, ok := s.carrier(req.svcMeth, req.args)
		return response{ok: ok, reply: reply}
	}
	return s.service.dispatch(req.svcMeth[strings.Index(req.svcMeth, ".")+1:], req)
}

// A Service is a value whose methods handle RPCs.
type Service struct {
	receiver reflect.Value
}

func (svc *Service) dispatch(methname string, req request) response {
	receiver := svc.receiver
	method, ok := receiver.Type().MethodByName(methname)
	if !ok {
		panic("labrpc: no handler for " + req.svcMeth)
	}
	args := reflect.New(method.Type.In(1).Elem())
	reply := reflect.New(method.Type.In(2).Elem())
	Decode(req.args, args.Interface())
	function := method.Func
	function.Call([]reflect.Value{receiver, args, reply})
	return response{ok: true, reply: Encode(reply.Interface())}
}
